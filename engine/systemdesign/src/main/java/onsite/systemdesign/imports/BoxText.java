package onsite.systemdesign.imports;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.PartType;

/// The text in a box, split into a name that a part can have, and the rest.
///
/// @param details may be empty
record BoxText(String name, String details) {
    /// Leaves room for the number of a name that's taken.
    private static final int NAME_MAX = DiagramEditor.NAME_MAX - 4;

    private static final Pattern CLIENT = Pattern.compile(
            "((end|web|mobile|desktop|api|external|internet|public|the|a) )*(user|client|browser|customer|visitor)s?"
                    + "( (app|application|device|browser|layer|tier|side)s?)?( [a-z]| ?\\d+)?"
                    + "|((mobile|ios|android|desktop) ?)+( app)?s?");

    /// These may also be parts, as in `Redis client` or `Email sender`.
    private static final Pattern POSSIBLE_CLIENT = Pattern.compile(
            "(.* )?(user|client|browser|customer|admin|actor|person|rider|driver|passenger|buyer|seller|merchant|guest"
                    + "|viewer|player|creator|author|reader|device|phone|mobile|ui|spa|front ?end|website|internet"
                    + "|(web|mobile|client|rider|driver|react) ?app)s?( [a-z]| ?\\d+)?|sender|web");

    private static final Set<ComponentKind> STORES = Set.of(
            ComponentKind.DATABASE,
            ComponentKind.CACHE,
            ComponentKind.MEMORY,
            ComponentKind.QUEUE,
            ComponentKind.STORAGE,
            ComponentKind.INDEX);

    static BoxText of(String text) {
        List<String> lines = text.lines()
                .map(line -> line.replaceAll("[\\s\\p{Z}\\p{Cc}\\p{Cs}\\p{Cn}]+", " ")
                        .strip())
                .filter(line -> !line.isEmpty())
                .toList();
        int nameLines = nameLines(lines);
        String name = String.join(" ", lines.subList(0, nameLines)).replaceFirst("^[@ ]+", "");
        if (name.length() > NAME_MAX) {
            return new BoxText(shortened(name), String.join("\n", lines));
        }
        return new BoxText(
                name.isEmpty() ? "Unnamed" : name, String.join("\n", lines.subList(nameLines, lines.size())));
    }

    /// People break a name to fit its box, as in `Load`, `balancer`.
    private static int nameLines(List<String> lines) {
        int count = Math.min(1, lines.size());
        while (count < lines.size()
                && lines.get(count).matches("\\p{L}+")
                && String.join(" ", lines.subList(0, count)).split(" ", -1).length < 3) {
            count++;
        }
        return count;
    }

    private static String shortened(String name) {
        int space = name.lastIndexOf(' ', NAME_MAX);
        return name.substring(0, space > 0 ? space : name.offsetByCodePoints(0, NAME_MAX / 2));
    }

    /// Whether it names the clients, wherever it is in the drawing.
    boolean isClient() {
        return CLIENT.matcher(words(name)).matches();
    }

    /// Whether it names the clients if no part calls it.
    boolean mayBeClient() {
        return POSSIBLE_CLIENT.matcher(words(name)).matches();
    }

    private static String words(String name) {
        return name.replaceAll("\\(.*", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]+", " ")
                .strip();
    }

    /// The name decides. The next line only helps if it's short, like `Postgres`, and not `writes to the cache`.
    PartType type(boolean isCylinder) {
        Optional<PartType> named = PartType.guess(name).filter(it -> !isCylinder || STORES.contains(it.kind()));
        Optional<PartType> described = details.lines()
                .findFirst()
                .filter(line -> line.split(" ", -1).length <= 3)
                .flatMap(PartType::guess)
                .filter(it ->
                        isCylinder ? STORES.contains(it.kind()) : it.product().isPresent());
        if (named.isEmpty()) {
            return described.orElse(PartType.of(isCylinder ? ComponentKind.DATABASE : ComponentKind.SERVICE));
        }
        PartType type = named.get();
        return described
                .filter(it -> it.kind() == type.kind() && type.product().isEmpty())
                .orElse(type);
    }
}
