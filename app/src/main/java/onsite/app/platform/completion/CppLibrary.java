package onsite.app.platform.completion;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.runner.sandbox.ExecutableFinder;

/// Lists the methods of C++'s containers from their preprocessed headers. The standard libraries start every name of
/// their own with an underscore, so the other names are public.
final class CppLibrary {
    private static final String HEADERS =
            "array bitset deque list map queue set stack string unordered_map unordered_set vector";
    private static final Pattern CONTAINER = Pattern.compile("\\b(?:class|struct)\\s+(?:__attribute__\\S*\\s+)*("
            + HEADERS.replace("string", "basic_string").replace(' ', '|')
            + "|multiset|multimap|priority_queue)\\s*(?::[^;{]*)?\\{");
    private static final Pattern METHOD = Pattern.compile("[\\w&*>)]\\s+([a-z][a-z_]*)\\s*\\((\\s*\\))?");
    private static final Pattern NO_METHOD = Pattern.compile(
            "operator|noexcept|decltype|requires|static_assert|sizeof|explicit|bool|throw|is_.*|declval|alignof");

    private CppLibrary() {}

    static List<LibraryMember> members(Path compiler) throws IOException {
        var command = new ArrayList<>(List.of(compiler.toString(), "-std=c++20", "-E", "-P", "-xc++", "/dev/null"));
        Stream.of(HEADERS.split(" ")).forEach(header -> command.addAll(List.of("-include", header)));
        String code = ExecutableFinder.outputOf(command).orElseThrow(() -> new IOException(compiler + " failed"));
        var members = new ArrayList<LibraryMember>();
        for (Matcher type = CONTAINER.matcher(code); type.find(); ) {
            String owner = type.group(1).replace("basic_", "") + "#";
            for (Matcher method = METHOD.matcher(declarations(code, type.end())); method.find(); ) {
                String name = method.group(1);
                if (!name.equals(type.group(1)) && !NO_METHOD.matcher(name).matches()) {
                    members.add(new LibraryMember(owner, name, method.group(2) == null ? "(…)" : "()", ""));
                }
            }
        }
        return members;
    }

    /// The body of a class, without the blocks and the parameters inside it.
    private static String declarations(String code, int start) {
        var outermost = new StringBuilder();
        for (int at = start, depth = 0; depth >= 0 && at < code.length(); at++) {
            char next = code.charAt(at);
            depth -= next == '}' || next == ')' ? 1 : 0;
            outermost.append(depth == 0 ? next : '?');
            depth += next == '{' || next == '(' ? 1 : 0;
        }
        return outermost.toString();
    }
}
