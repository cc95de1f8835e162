package onsite.app.platform.completion;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Lists Go's members from `GOROOT/api`, where each release names what it added.
final class GoLibrary {
    private static final String PACKAGES = "bytes|cmp|container/heap|container/list|context|errors|fmt|maps|math"
            + "|math/bits|math/rand|slices|sort|strconv|strings|sync|sync/atomic|time|unicode";

    /// Its groups are the package, the receiver or struct, the name, the parameters, and the type.
    private static final Pattern DECLARATION = Pattern.compile("(?m)^pkg (" + PACKAGES + "), (?:func|const|var"
            + "|(?:method \\(\\*?|type )(\\w+)(?:\\[\\S*\\])?(?:\\)| struct,| interface,)|type)"
            + " ([A-Z]\\w*)(?:\\[[^(\\n]*\\])?(\\((?:[^()\\n]|\\([^()\\n]*\\))*\\))?(?: \\*?([\\w.]+))?");

    private GoLibrary() {}

    static List<LibraryMember> members(Path root) throws IOException {
        var members = new ArrayList<LibraryMember>();
        try (DirectoryStream<Path> releases = Files.newDirectoryStream(root.resolve("api"), "go1*.txt")) {
            for (Path release : releases) {
                DECLARATION.matcher(Files.readString(release)).results().forEach(each -> members.add(member(each)));
            }
        }
        return members;
    }

    private static LibraryMember member(MatchResult found) {
        String module = found.group(1).replaceFirst(".*/", "");
        String returns = Objects.toString(found.group(5), "");
        return new LibraryMember(
                found.group(2) == null ? module : module + "." + found.group(2) + "#",
                found.group(3),
                Objects.toString(found.group(4), "").replaceAll("\\$\\d", "T"),
                returns.matches("[A-Z]\\w*") ? module + "." + returns : returns);
    }
}
