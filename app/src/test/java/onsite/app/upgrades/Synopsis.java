package onsite.app.upgrades;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// How a command is used, such as `onsite judge [--json] --lang=L FILE...`.
///
/// @param options with a `=` behind those that have a value
/// @param required the options that can't be left out
/// @param argumentsMin how many words there have to be beside the options
record Synopsis(Set<String> options, Set<String> required, int argumentsMin, int argumentsMax) {

    static Synopsis of(String text) {
        Set<String> options = new TreeSet<>();
        Set<String> required = new TreeSet<>();
        int min = 0;
        int max = 0;
        int optional = 0;
        String withoutLists = text.replaceAll("\\[,\\s*\\w+\\.{3}]", ""); // as in --only=N[,N...]
        for (String word :
                withoutLists.replaceAll("([\\[\\]()])", " $1 ").strip().split("\\s+")) {
            switch (word) {
                case "[" -> optional++;
                case "]" -> optional--;
                // Dots on their own follow an option that can be repeated.
                case "(", ")", "|", "..." -> {}
                default -> {
                    if (word.startsWith("-") && word.length() > 1) {
                        String option = word.replaceFirst("=.*", "=");
                        options.add(option);
                        if (optional == 0) {
                            required.add(option);
                        }
                    } else {
                        min += optional == 0 ? 1 : 0;
                        max += word.endsWith("...") ? Byte.MAX_VALUE : 1;
                    }
                }
            }
        }
        return new Synopsis(options, required, min, max);
    }

    /// What worked before, and doesn't anymore.
    List<String> lost(Synopsis before) {
        List<String> lost = new ArrayList<>();
        for (String option : before.options) {
            if (!options.contains(option)) {
                lost.add(option + " is missing");
            }
        }
        for (String option : required) {
            if (!before.required.contains(option)) {
                lost.add(option + " can't be left out");
            }
        }
        if (argumentsMin > before.argumentsMin || argumentsMax < before.argumentsMax) {
            lost.add("the number of arguments changed");
        }
        return lost;
    }
}
