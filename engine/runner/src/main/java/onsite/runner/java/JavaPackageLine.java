package onsite.runner.java;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import onsite.harness.SourceBlanker;

/// An IDE names a file's package after its folder, even if that's `java` or `0001-two-sum`.
final class JavaPackageLine {
    private static final Pattern LINE = Pattern.compile("\\s*+(package\\s++([^;{}\\n]{1,1000}+)\\s*+;)");

    private JavaPackageLine() {}

    /// Blanks a package line that javac or the JVM would refuse. Lines and columns don't change.
    /// One of the JDK's own `java.` packages is no folder's name, so javac still refuses it.
    static String withoutUnusable(String source) {
        Matcher line = LINE.matcher(SourceBlanker.java(source));
        if (!line.lookingAt() || stays(line.group(2).strip().replaceAll("\\s*\\.\\s*", "."))) {
            return source;
        }
        return source.substring(0, line.start(1))
                + source.substring(line.start(1), line.end(1)).replaceAll("[^\\r\\n]", " ")
                + source.substring(line.end(1));
    }

    private static boolean stays(String name) {
        boolean isReserved = (name + ".").startsWith("java.");
        boolean isInJdk = ModuleLayer.boot().modules().stream()
                .anyMatch(module -> module.getPackages().contains(name));
        return isReserved ? isInJdk : SourceVersion.isName(name) && !isInJdk;
    }
}
