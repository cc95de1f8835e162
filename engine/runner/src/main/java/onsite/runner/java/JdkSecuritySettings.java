package onsite.runner.java;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Follows the `include` lines of a JDK's `java.security`. Red Hat and SUSE include the system's crypto policy, and a
/// JVM that can't read it fails as soon as it needs a secure random number.
final class JdkSecuritySettings {
    private static final Pattern INCLUDE = Pattern.compile("(?m)^[ \\t]*include[ \\t=:]+(.*\\S)");
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]*)}");

    private JdkSecuritySettings() {}

    /// The included files that aren't in the JDK's folder, under the paths that the JVM opens.
    static List<Path> filesOutside(Path home) throws IOException {
        var included = new LinkedHashSet<Path>();
        addIncludes(home.resolve("conf/security/java.security"), included);
        return included.stream().filter(file -> !file.startsWith(home)).toList();
    }

    private static void addIncludes(Path settings, Set<Path> included) throws IOException {
        if (!Files.isReadable(settings)) {
            return;
        }
        Matcher include = INCLUDE.matcher(Files.readString(settings, StandardCharsets.ISO_8859_1));
        while (include.find()) {
            Path file = settings.resolveSibling(expanded(include.group(1))).normalize();
            if (Files.isRegularFile(file) && included.add(file)) {
                addIncludes(file, included);
            }
        }
    }

    /// Like the JDK, replaces an undefined property with nothing.
    private static String expanded(String path) {
        return PROPERTY.matcher(path).replaceAll(property -> Matcher.quoteReplacement(valueOf(property.group(1))));
    }

    private static String valueOf(String property) {
        return property.equals("/") ? "/" : System.getProperties().getProperty(property, "");
    }
}
