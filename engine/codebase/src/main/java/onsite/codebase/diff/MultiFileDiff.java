package onsite.codebase.diff;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A multi-file diff.
///
/// @param files the modified, added and deleted files, sorted by name
public record MultiFileDiff(List<File> files) {

    public record File(String name, CodeDiff diff) {}

    public MultiFileDiff {
        files = List.copyOf(files);
    }

    /// @param before file contents by name, like `after`
    public static MultiFileDiff between(Map<String, String> before, Map<String, String> after) {
        return new MultiFileDiff(Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .map(name ->
                        new File(name, CodeDiff.between(before.getOrDefault(name, ""), after.getOrDefault(name, ""))))
                .filter(file -> !file.diff().rows().isEmpty())
                .toList());
    }
}
