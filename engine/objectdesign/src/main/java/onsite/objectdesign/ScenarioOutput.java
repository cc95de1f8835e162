package onsite.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The output of running one scenario.
///
/// @param said each step's actual outcome
/// @param ended why there are no more steps, if it ended early
/// @param possible whether every step was valid
/// @param printed the output of the candidate's code
record ScenarioOutput(String setup, List<String> said, Optional<String> ended, boolean possible, String printed) {
    static final ScenarioOutput NOTHING = new ScenarioOutput("", List.of(), Optional.empty(), true, "");
    private static final int PRINTED_MAX = 2_000;

    ScenarioOutput {
        said = List.copyOf(said);
    }

    /// Parses the output of `Acts.java`.
    static List<ScenarioOutput> read(String output) {
        var all = new ArrayList<ScenarioOutput>();
        String setup = "";
        List<String> said = new ArrayList<>();
        Optional<String> ended = Optional.empty();
        boolean possible = true;
        var printed = new StringBuilder();
        boolean begun = false;
        for (String line : (output + "\n>").split("\n")) {
            String text = line.isEmpty() ? "" : line.substring(1);
            switch (line.isEmpty() ? ' ' : line.charAt(0)) {
                case '>' -> {
                    if (begun) {
                        all.add(new ScenarioOutput(setup, said, ended, possible, printed.toString()));
                    }
                    begun = true;
                    setup = text;
                    said = new ArrayList<>();
                    ended = Optional.empty();
                    possible = true;
                    printed.setLength(0);
                }
                case '=' -> said.add(text);
                case '!' -> ended = Optional.of(thrown(text));
                case '?' -> {
                    ended = Optional.of(text);
                    possible = false;
                }
                case '|' -> {
                    if (printed.length() < PRINTED_MAX) {
                        printed.append(text.replace('\r', '\n'));
                    }
                }
                default -> {} // the candidate's code wrote past us
            }
        }
        return all;
    }

    private static String thrown(String text) {
        String[] words = text.split(" ", 3);
        String where = words[0].isEmpty() ? "" : " in " + words[0].replace(":", ", line ");
        String message = words.length < 3 || words[2].isBlank() ? "" : ": " + words[2].strip();
        return words[1] + where + message;
    }
}
