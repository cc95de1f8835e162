package onsite.concurrency;

import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import onsite.catalog.file.TextResource;
import onsite.concurrency.inside.SearchLimits;

/// The sources of the scheduler for Go or Python.
///
/// @param folder a resource folder next to this class
/// @param names the file names
record SchedulerSource(String folder, List<String> names) {

    /// Sources by name.
    SortedMap<String, String> files() {
        SortedMap<String, String> files = new TreeMap<>();
        for (String name : names) {
            files.put(name, TextResource.read(SchedulerSource.class, folder + "/" + name));
        }
        return files;
    }

    /// Returns the sources, plus a generated file that defines the shared search limits as constants.
    ///
    /// @param extension such as `py`
    /// @param before the header of the generated file
    /// @param constant a format such as `%s = %s`, for the name and the value
    /// @param name converts a name such as `moreRuns` to the language's naming style
    SortedMap<String, String> withLimits(String extension, String before, String constant, UnaryOperator<String> name) {
        Properties limits = SearchLimits.read();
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
