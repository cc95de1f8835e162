package onsite.app.exercises.questions;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import onsite.app.platform.registry.PastedQuestion;

/// Splits a résumé into the lines that an interviewer could ask about.
final class ResumeLines {

    /// Shorter lines are headings, names and addresses.
    private static final int WORDS_MIN = 3;

    private static final Pattern BULLET = Pattern.compile("^[-*•◦▪●·–‣■○➢➤►✓❖\\p{Co}]\\s*");

    private static final Pattern EMAIL = Pattern.compile("\\w@[\\w-]+\\.\\w");

    /// No sentence ends like this.
    private static final Pattern UNFINISHED = Pattern.compile(
            "(?:[,&(/]|\\w-| (?:an?|the|and|or|of|to|in|on|at|by|for|from|with|into|across|via|using|including"
                    + "|as|that|which|than|between|through|while|our|its|their))$");

    /// A section's name, or a job with its dates.
    private static final Pattern HEADING = Pattern.compile(
            "^[\\p{Lu} &]{6,}$|:$| \\| |\\b(?:19|20)\\d\\d ?(?:[-–—]|to) ?(?:\\w+\\.? )?(?:\\d{4}|(?i:present|now))");

    private static final Pattern LOWER_CASE_WORD = Pattern.compile(" \\p{Ll}{4}");

    /// No column is narrower, in characters.
    private static final int WRAPPED_LENGTH_MIN = 40;

    private static final int NEARBY = 4;

    private ResumeLines() {}

    /// In order, without their bullets. A bullet that was wrapped is whole again.
    static List<String> of(String resume) {
        List<String> raw = resume.lines().toList();
        List<String> tidy = raw.stream().map(ResumeLines::tidy).toList();
        List<String> lines = new ArrayList<>();
        int bullet = -1;
        for (int i = 0; i < tidy.size(); i++) {
            String line = tidy.get(i);
            if (bullet >= 0 && continues(tidy, i, indent(raw.get(i)) > indent(raw.get(bullet)))) {
                String start = lines.removeLast();
                lines.add((start.matches(".*\\w-") ? start + line : start + " " + line).strip());
            } else {
                lines.add(withoutBullet(line));
                bullet = isBullet(line) ? i : -1;
            }
        }
        return lines.stream()
                .filter(line -> isClaim(line) && !isLabel(line))
                .distinct()
                .toList();
    }

    /// Such as `Nov 2022 - Present` or `Languages and tools:`.
    private static boolean isLabel(String line) {
        return line.endsWith(":")
                || HEADING.matcher(line).replaceAll("").strip().split(" +", -1).length < WORDS_MIN;
    }

    /// Whether a line belongs to the bullet above it.
    private static boolean continues(List<String> lines, int index, boolean isIndented) {
        String line = lines.get(index);
        String above = withoutBullet(lines.get(index - 1));
        if (line.isEmpty() || isBullet(line) || EMAIL.matcher(line).find()) {
            return false;
        }
        if (above.isEmpty() || UNFINISHED.matcher(above).find()) {
            return true;
        }
        boolean hasEnded = above.endsWith(".");
        if (!hasEnded && Character.isLowerCase(line.charAt(0))) {
            return true;
        }
        if (HEADING.matcher(line).find()) {
            return false;
        }
        if (hasEnded) {
            return isIndented;
        }
        return isIndented || !Character.isUpperCase(line.charAt(0)) || wasWrapped(lines, index);
    }

    /// Whether the line above is about as long as the longest nearby, and this one reads like the rest of a sentence.
    private static boolean wasWrapped(List<String> lines, int index) {
        int widest = lines.subList(Math.max(0, index - NEARBY), Math.min(lines.size(), index + NEARBY)).stream()
                .mapToInt(String::length)
                .max()
                .orElseThrow();
        String line = lines.get(index);
        int needed = lines.get(index - 1).length() + 1 + line.split(" ", 2)[0].length();
        return needed >= Math.max(WRAPPED_LENGTH_MIN, 0.85 * widest)
                && (line.endsWith(".") || LOWER_CASE_WORD.matcher(line).find());
    }

    private static boolean isBullet(String line) {
        return BULLET.matcher(line).find();
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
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
