package onsite.explorer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import onsite.explorer.inside.Limits;

/// The part of our scheduler that is written in the submission's language.
///
/// @param folder next to this class
/// @param names of its files
record EngineSource(String folder, List<String> names) {

    /// Sources by name.
    SortedMap<String, String> files() throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        for (String name : names) {
            try (InputStream in = EngineSource.class.getResourceAsStream(folder + "/" + name)) {
                if (in == null) {
                    throw new IOException(name + " is missing from the jar");
                }
                files.put(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    /// The sources, with the numbers that all explorers share as constants of this language.
    ///
    /// @param extension such as `py`
    /// @param before what a file of constants begins with
    /// @param constant such as `%s = %s`, with the name and the value
    /// @param name spells a name such as `moreRuns` as this language does
    SortedMap<String, String> withLimits(String extension, String before, String constant, UnaryOperator<String> name)
            throws IOException {
        Properties limits = Limits.read();
        var text = new StringBuilder(before);
        for (String each : new TreeSet<>(limits.stringPropertyNames())) {
            if (each.indexOf('.') < 0) {
                String value = limits.getProperty(each + "." + folder, limits.getProperty(each));
                text.append(constant.formatted(name.apply(each), value)).append('\n');
            }
        }
        SortedMap<String, String> files = files();
        files.put("limits." + extension, text.toString());
        return files;
    }
}
