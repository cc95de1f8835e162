package onsite.app.exercises.coding.pasting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.PastedMessage;

/// A pasted question without the message around it, for an exercise that no model has written.
record PastedStatement(List<String> lines) {
    private static final int TITLE_MAX = 60;
    private static final int SIGNATURE_LINES_MAX = 5;
    private static final Pattern MAIL_HEADER = Pattern.compile("(?:From|To|Cc|Date|Sent|Subject|Reply-To): .*");
    private static final Pattern MAIL_NOTE =
            Pattern.compile("On .{6,200} wrote:|Sent from my .{1,30}|-+ ?(?:Forwarded|Original) [Mm]essage ?-+");
    private static final Pattern GREETING = Pattern.compile(
            "(?i)(?:hi|hello|hey|dear|greetings|good (?:morning|afternoon|evening))(?: [\\p{L}.'-]++){0,3}[,!:]"
                    + "|(?:hi|hey|dear)(?: \\p{L}++)?");
    private static final Pattern SIGN_OFF = Pattern.compile("(?i)--|(?:(?:best|kind|warm|many) )?"
            + "(?:best|regards|wishes|thanks|thank you|cheers|sincerely|good luck|all the best|talk soon)[,!.]");
    private static final Pattern HEADING = Pattern.compile("#{1,6} ++(.*)");
    private static final Pattern NOT_A_TITLE = Pattern.compile("(?i).*[.,:;!{=]|.*[=(){].*[:{].*|.*(?:[-=]>|=).*"
            + "|(?:given|write|return|implement|you|here|hi|hey|def|class|import|input|example)\\b.*"
            + "|(?:problem|question|task)?(?: ?(?:statement|description))?|\\P{L}*");
    private static final Pattern CODE = Pattern.compile("(?:\\t| {2})\\s*+(?![-*+•] |\\d++[.)] )\\S.*"
            + "|(?:def|class|for|while|if) .*[)\\]]\\s*(?:->.*)?:|class \\w+:|.*\\{|[}\\]][;,)]*|import [\\w.*]+;?");

    /// Inline code and bold text are kept. Any other markup is escaped, because `2*n*m` isn't emphasis.
    private static final Pattern MARKUP = Pattern.compile("(?<code>(?<!`)`[^`]++`(?!`))"
            + "|(?<![\\w*\"'])\\*\\*(?<bold>\\p{L}[^*`]*+)(?<! )\\*\\*(?=[\\s:.,]|$)|[\\\\`*_\\[\\]<>#|~&=+.)-]");

    PastedStatement {
        lines = List.copyOf(lines);
    }

    static PastedStatement of(String question) {
        List<String> all = PastedMessage.unwrapped(question).lines().toList();
        List<String> kept = new ArrayList<>();
        boolean hasBegun = false;
        boolean isInFence = false;
        int next = 0;
        while (next < all.size()) {
            String line = all.get(next++).stripTrailing();
            isInFence ^= PastedMessage.isFence(line);
            boolean isOpening = line.isEmpty()
                    || MAIL_HEADER.matcher(line).matches()
                    || GREETING.matcher(line).matches();
            if (!isInFence && SIGN_OFF.matcher(line).matches()) {
                next = signatureEnd(all, next);
            } else if (isInFence
                    || ((hasBegun || !isOpening) && !MAIL_NOTE.matcher(line).matches())) {
                kept.add(line);
                hasBegun = true;
            }
        }
        return new PastedStatement(kept.isEmpty() ? all : kept);
    }

    /// A signature starts with a name, and is a few lines without a sentence. Anything else stays.
    private static int signatureEnd(List<String> lines, int from) {
        List<String> block = lines.subList(from, lines.size()).stream()
                .takeWhile(line -> !line.isBlank())
                .toList();
        boolean isSignature = !block.isEmpty()
                && block.size() <= SIGNATURE_LINES_MAX
                && block.getFirst().matches("(?:\\p{Lu}[\\p{L}.'-]*+ *+){1,4}")
                && block.stream().noneMatch(line -> line.matches("(?i)P\\.?S\\b.*|.*(?:=|put:).*|.{30,}[.?]"));
        return isSignature ? from + block.size() : from;
    }

    /// The first line, if it reads like a title.
    Optional<String> title() {
        return lines.stream()
                .findFirst()
                .filter(line -> !PastedMessage.isFence(line))
                .map(line -> line.replaceAll("\\[([^\\[\\]]++)]\\([^()]*+\\)", "$1")
                        .replaceAll("^#++ |[*`]|^(?:Title|Problem|Question|Task): ", "")
                        .strip())
                .filter(line ->
                        line.length() <= TITLE_MAX && !NOT_A_TITLE.matcher(line).matches());
    }

    /// Keeps the lines. Code goes into fences, whether or not it came in them.
    String markdown() {
        var markdown = new StringBuilder();
        int at = 0;
        while (at < lines.size()) {
            int end = at + 1;
            if (PastedMessage.isFence(lines.get(at))) {
                while (end < lines.size() && !PastedMessage.isFence(lines.get(end))) {
                    end++;
                }
                markdown.append(fenced(lines.subList(at + 1, end)));
                end++;
            } else if (isCode(lines.get(at))) {
                end = codeEnd(at);
                markdown.append(fenced(lines.subList(at, end)));
            } else {
                markdown.append(prose(lines.get(at).strip())).append("  \n");
            }
            at = end;
        }
        return markdown.toString().strip();
    }

    private int codeEnd(int start) {
        int end = start + 1;
        for (int i = end; i < lines.size() && (lines.get(i).isBlank() || isCode(lines.get(i))); i++) {
            end = lines.get(i).isBlank() ? end : i + 1;
        }
        return end;
    }

    private static boolean isCode(String line) {
        return !PastedMessage.isFence(line) && CODE.matcher(line).matches();
    }

    /// No line of the code is a fence, so none can close this one.
    private static String fenced(List<String> code) {
        return "\n```\n" + String.join("\n", code) + "\n```\n\n";
    }

    private static String prose(String line) {
        Matcher heading = HEADING.matcher(line);
        if (heading.matches()) {
            return "**" + escaped(heading.group(1).replace("**", "")) + "**";
        }
        return escaped(line);
    }

    private static String escaped(String text) {
        return MARKUP.matcher(text).replaceAll(match -> {
            if (match.group("bold") != null) {
                return Matcher.quoteReplacement("**" + escaped(match.group("bold")) + "**");
            }
            return match.group("code") != null ? "$0" : "\\\\$0";
        });
    }
}
