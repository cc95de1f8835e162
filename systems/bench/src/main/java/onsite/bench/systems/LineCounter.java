package onsite.bench.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.systems.run.SystemGuide;

/// Counts lines of code, without comments, imports and empty lines.
final class LineCounter {
    private static final Pattern BLOCK = Pattern.compile("(?m)^import (onsite\\.systems\\.blocks\\.\\w+)\\.");

    private LineCounter() {}

    /// A system with all blocks that it uses, and those that they use.
    static int of(SystemGuide guide, Path sources) throws IOException {
        var packages = new ArrayDeque<>(List.of(guide.packageName()));
        var seen = new HashSet<>(packages);
        int lines = 0;
        while (!packages.isEmpty()) {
            Path folder = sources.resolve(packages.remove().replace('.', '/'));
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".java")).toList()) {
                    String code = Files.readString(file);
                    lines += (int) code.lines().filter(LineCounter::isCode).count();
                    BLOCK.matcher(code)
                            .results()
                            .map(found -> found.group(1))
                            .filter(seen::add)
                            .forEach(packages::add);
                }
            }
        }
        return lines;
    }

    private static boolean isCode(String line) {
        String text = line.strip();
        return !text.isEmpty() && !text.startsWith("//") && !text.startsWith("import ") && !text.startsWith("package ");
    }
}
