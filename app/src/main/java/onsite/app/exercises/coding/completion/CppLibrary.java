package onsite.app.exercises.coding.completion;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.runner.cpp.CppStandardLibrary;

/// Lists the names of C++'s library, and the methods of its classes, from the preprocessed headers. The standard
/// libraries
/// start every name of their own with an underscore, so the other names are public.
final class CppLibrary {
    private static final Pattern CLASS =
            Pattern.compile("\\b(?:class|struct)\\s+(?:__attribute__\\S*\\s+)*([a-z]\\w*)\\s*(?::[^;{]*)?\\{");

    /// A declaration, or `using` with a method of the base class.
    private static final Pattern METHOD =
            Pattern.compile("(?:[\\w&*>)]\\s+(?=[a-z_]+\\s*\\()|using \\w+::(?=\\w+;))([a-z][a-z_]*)\\s*(\\(\\s*\\))?");

    private static final Pattern NO_METHOD = Pattern.compile(
            "operator|noexcept|decltype|requires|static_assert|sizeof|explicit|bool|throw|is_.*|declval|alignof");

    private CppLibrary() {}

    static List<LibraryMember> members(Path compiler) throws IOException {
        CppStandardLibrary library = CppStandardLibrary.of(compiler);
        var members = new ArrayList<LibraryMember>();
        library.names().forEach(name -> members.add(new LibraryMember(ProvidedNames.OWNER, name, "", "")));
        Set<String> names = Set.copyOf(library.names());
        String code = library.code().replaceAll("(?m)^#.*", "");
        for (Matcher type = CLASS.matcher(code); type.find(); ) {
            if (!names.contains(type.group(1))) {
                continue;
            }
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
