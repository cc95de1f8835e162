package onsite.app.interview.tutor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.rubrics.TutorTurn;

/// A submission's lines, numbered as in the editor.
record NumberedSource(Submission code) {
    private static final int CHARACTERS_MAX = 100_000;
    private static final int QUOTE_CHARACTERS_MAX = 100;

    /// All files, for a model.
    String listing() {
        var listing = new StringJoiner("\n");
        for (String file : code.files().keySet()) {
            listing.add("File " + file);
            List<String> lines = lines(file);
            for (int i = 0; i < lines.size(); i++) {
                listing.add((i + 1) + "|" + lines.get(i));
            }
        }
        return HumanFormat.truncate(listing.toString(), CHARACTERS_MAX);
    }

    private List<String> lines(String file) {
        return code.files().getOrDefault(file, "").lines().toList();
    }

    /// A line that a model named, with its file's name. The other methods only take such lines.
    TutorTurn.Line resolve(TutorTurn.Line line) throws RefutedClaimException {
        String file = code.files().size() == 1 ? code.files().firstKey() : line.file();
        if (line.number() < 1 || line.number() > lines(file).size()) {
            throw new RefutedClaimException("The reply named a line or a file that doesn't exist.");
        }
        return new TutorTurn.Line(file, line.number());
    }

    String text(TutorTurn.Line line) {
        return lines(line.file()).get(line.number() - 1);
    }

    /// The next line that is neither blank nor a comment.
    Optional<String> nextCode(TutorTurn.Line line) {
        return lines(line.file()).stream()
                .skip(line.number())
                .filter(each -> !each.matches("\\s*(#.*|//.*)?"))
                .findFirst();
    }

    /// Quotes the line, because its number changes as the candidate edits.
    String describe(TutorTurn.Line line) {
        String place = "line " + line.number() + (code.files().size() == 1 ? "" : " of " + line.file());
        String quote = HumanFormat.truncate(text(line).strip(), QUOTE_CHARACTERS_MAX);
        return quote.isEmpty() || quote.contains("`") ? place : place + " (`" + quote + "`)";
    }

    Submission with(Map<TutorTurn.Line, String> edits) throws RefutedClaimException {
        var files = new TreeMap<>(code.files());
        for (String file :
                edits.keySet().stream().map(TutorTurn.Line::file).distinct().toList()) {
            var text = new StringBuilder();
            List<String> lines = lines(file);
            for (int i = 0; i < lines.size(); i++) {
                text.append(edits.getOrDefault(new TutorTurn.Line(file, i + 1), lines.get(i)))
                        .append('\n');
            }
            files.put(file, text.toString());
        }
        try {
            return new Submission(code.exercise(), code.language(), files, Optional.empty());
        } catch (IllegalArgumentException _) {
            throw new RefutedClaimException("The reply's repair isn't a program.");
        }
    }
}
