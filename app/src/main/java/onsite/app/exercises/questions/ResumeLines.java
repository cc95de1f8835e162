package onsite.app.exercises.questions;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import onsite.app.platform.registry.PastedQuestion;

/// Splits a résumé into the lines that an interviewer could ask about.
final class ResumeLines {

    /// Shorter lines are headings, names and addresses.
    private static final int WORDS_MIN = 3;

    private static final Pattern BULLET = Pattern.compile("^[-*•◦▪●·–‣\\uF0B7]\\s*");

    private static final Pattern EMAIL = Pattern.compile("\\w@[\\w-]+\\.\\w");

    private ResumeLines() {}

    /// In order, without their bullets. A PDF breaks a long bullet, so a line that starts in lower case or with a
    /// digit continues an unfinished one.
    static List<String> of(String resume) {
        List<String> lines = new ArrayList<>();
        boolean isOpen = false;
        for (String line : resume.lines().map(ResumeLines::tidy).toList()) {
            boolean isBullet = BULLET.matcher(line).find();
            if (isOpen && !isBullet && !line.isEmpty() && !Character.isUpperCase(line.charAt(0))) {
                lines.add(lines.removeLast() + " " + line);
            } else {
                lines.add(withoutBullet(line));
                isOpen = isBullet;
            }
            isOpen &= !line.endsWith(".");
        }
        return lines.stream().filter(ResumeLines::isClaim).distinct().toList();
    }

    /// Whether a tidy line could be a claim. One with an email address has contact details.
    static boolean isClaim(String line) {
        return line.split(" ", -1).length >= WORDS_MIN
                && line.length() <= PastedQuestion.TEXT_MAX
                && !EMAIL.matcher(line).find();
    }

    static String withoutBullet(String line) {
        return BULLET.matcher(line).replaceFirst("");
    }

    /// On one line, with single spaces.
    static String tidy(String text) {
        return text.replaceAll("[\\s\\h\\p{Cntrl}]+", " ").strip();
    }
}
