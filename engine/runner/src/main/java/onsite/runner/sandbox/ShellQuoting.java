package onsite.runner.sandbox;

import java.util.List;
import java.util.stream.Collectors;

/// Quotes words so that a POSIX shell reads them unchanged.
public final class ShellQuoting {
    private ShellQuoting() {}

    public static String quote(String word) {
        return word.matches("[A-Za-z0-9_./:=,@%+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    public static String quote(List<String> words) {
        return words.stream().map(ShellQuoting::quote).collect(Collectors.joining(" "));
    }
}
