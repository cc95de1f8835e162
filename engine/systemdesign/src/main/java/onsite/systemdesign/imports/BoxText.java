package onsite.systemdesign.imports;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Product;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.drawing.PartType;
import onsite.systemdesign.imports.ImportedDrawing.Box;

/// The text in a box, split into a name that a part can have, and the rest.
///
/// @param details may be empty
/// @param icon see [Box]
/// @param role see [Box]
record BoxText(String name, String details, boolean isCylinder, String icon, Optional<ImportedDrawing.Role> role) {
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

    /// An icon without a text is named after what it shows.
    static BoxText of(Box box) {
        String icon = box.icon();
        boolean isUnnamed = box.text().isBlank() && !icon.isEmpty();
        BoxText words = of(isUnnamed ? nameOf(icon) : box.text());
        return new BoxText(words.name, words.details, box.isCylinder(), icon, box.role());
    }

    private static String nameOf(String icon) {
        return Product.of(icon)
                .map(Product::label)
                .orElse(icon.substring(0, 1).toUpperCase(Locale.ROOT) + icon.substring(1));
    }

    static BoxText of(String text) {
        List<String> lines = text.lines()
                .map(line -> line.replaceAll("[\\s\\p{Z}\\p{Cc}\\p{Cs}\\p{Cn}]+", " ")
                        .strip())
                .filter(line -> !line.isEmpty())
                .toList();
        int nameLines = nameLines(lines);
        String name = String.join(" ", lines.subList(0, nameLines)).replaceFirst("^[@ ]+", "");
        if (name.length() > NAME_MAX) {
            return new BoxText(shortened(name), String.join("\n", lines), false, "", Optional.empty());
        }
        return new BoxText(
                name.isEmpty() ? "Unnamed" : name,
                String.join("\n", lines.subList(nameLines, lines.size())),
                false,
                "",
                Optional.empty());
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
        if (role.isPresent()) {
            return role.get() instanceof ImportedDrawing.Client;
        }
        return CLIENT.matcher(words(name)).matches() || (CLIENT.matcher(icon).matches() && !isTechnical());
    }

    /// Whether it names the clients if no part calls it.
    boolean mayBeClient() {
        return POSSIBLE_CLIENT.matcher(words(name)).matches() || (hasClientIcon() && !isTechnical());
    }

    /// Whether its words or its shape say that it's a part. An app may run on either side.
    boolean isTechnical() {
        boolean isApp = words(name).matches("(.* )?app(lication)?s?")
                && Product.in(name).isEmpty();
        return chosenKind().isPresent()
                || isCylinder
                || (!isApp && writtenType().isPresent())
                || (!hasClientIcon() && iconType().isPresent());
    }

    /// Whether it has neither a technical name nor a picture of anything but a client.
    boolean isPlain() {
        return !isTechnical() && (icon.isEmpty() || hasClientIcon());
    }

    private boolean hasClientIcon() {
        return POSSIBLE_CLIENT.matcher(icon).matches() || CLIENT.matcher(icon).matches();
    }

    /// Whether anything says what kind of part it is.
    boolean hasKnownType() {
        return role.isPresent()
                || isCylinder
                || writtenType().isPresent()
                || iconType().isPresent();
    }

    boolean isStore() {
        return STORES.contains(type().kind());
    }

    /// Whether it's the kind of part that clients connect to.
    boolean isFrontDoor() {
        return switch (type().kind()) {
            case BALANCER, CDN, SOCKETS -> true;
            case SERVICE -> words(name).endsWith("gateway");
            default -> false;
        };
    }

    /// As `Sender App` and `Receiver App` do.
    boolean endsLike(BoxText other) {
        List<String> own = wordList();
        List<String> others = other.wordList();
        return own.size() > 1 && others.size() > 1 && own.getLast().equals(others.getLast());
    }

    /// Whether its name isn't a word for clients, and is as long as the other's, as with `Alice` and `Bob`.
    boolean isPlainLike(BoxText other) {
        return !isClient()
                && !mayBeClient()
                && wordList().size() == other.wordList().size();
    }

    private List<String> wordList() {
        return List.of(words(name).split(" ", -1));
    }

    private static String words(String name) {
        return name.replaceAll("\\(.*", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]+", " ")
                .strip();
    }

    private Optional<ComponentKind> chosenKind() {
        return role.flatMap(
                it -> it instanceof ImportedDrawing.Part(ComponentKind kind) ? Optional.of(kind) : Optional.empty());
    }

    PartType type() {
        PartType drawn = drawnType();
        return chosenKind().map(drawn::as).orElse(drawn);
    }

    /// The words decide, and then the shape. An icon of the same kind adds its product.
    private PartType drawnType() {
        Optional<PartType> shown = iconType();
        return writtenType()
                .map(type -> shown.filter(
                                it -> it.kind() == type.kind() && type.product().isEmpty())
                        .orElse(type))
                .or(() -> shown)
                .orElse(PartType.of(isCylinder ? ComponentKind.DATABASE : ComponentKind.SERVICE));
    }

    /// Vendors call everything a service, as in `simple queue service`.
    private Optional<PartType> iconType() {
        return icon.isEmpty()
                ? Optional.empty()
                : PartType.guess(icon.replaceFirst(" services?$", "")).or(() -> PartType.guess(icon));
    }

    /// The name decides. The next line only helps if it's short, like `Postgres`, and not `writes to the cache`.
    private Optional<PartType> writtenType() {
        Optional<PartType> named = PartType.guess(name).filter(it -> !isCylinder || STORES.contains(it.kind()));
        Optional<PartType> described = details.lines()
                .findFirst()
                .filter(line -> line.split(" ", -1).length <= 3)
                .flatMap(PartType::guess)
                .filter(it ->
                        isCylinder ? STORES.contains(it.kind()) : it.product().isPresent());
        if (named.isEmpty()) {
            return described;
        }
        PartType type = named.get();
        return described
                .filter(it -> it.kind() == type.kind() && type.product().isEmpty())
                .or(() -> named);
    }
}
