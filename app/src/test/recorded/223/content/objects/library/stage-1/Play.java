import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.play.Acts;

/// The setup lists the title of each copy, such as `Dune Dune Jaws`.
final class Play extends Acts {
    private static final Map<String, Kind> KINDS =
            Map.of(
                    "Dune", Kind.BOOK,
                    "Emma", Kind.BOOK,
                    "Ulysses", Kind.BOOK,
                    "Jaws", Kind.FILM,
                    "Alien", Kind.FILM);
    private static final List<String> TITLES = KINDS.keySet().stream().sorted().toList();
    private static final List<String> MEMBERS = List.of("Ann", "Ben", "Cleo");

    private record Borrowed(String member, String title) {}

    private final List<String> copies;
    private final Library library;
    private final Set<Borrowed> borrowed = new HashSet<>();

    Play(String setup) {
        copies = List.of(setup.split(" "));
        library =
                new PublicLibrary(
                        new ArrayList<>(copies.stream().map(it -> item(kind(it), it)).toList()));
    }

    static String setup(Random random) {
        return random.ints(random.nextInt(5) + 1L, 0, TITLES.size())
                .mapToObj(TITLES::get)
                .collect(Collectors.joining(" "));
    }

    private static String kind(String title) {
        if (!KINDS.containsKey(title)) {
            throw new Impossible("no title " + title);
        }
        return KINDS.get(title).name().toLowerCase();
    }

    private Item item(String kind, String title) {
        if (!kind(title).equals(kind) || !copies.contains(title)) {
            throw new Impossible("the library has no " + kind + " " + title);
        }
        return new Item(title, KINDS.get(title));
    }

    @Override
    protected String next(Random random) {
        String member = MEMBERS.get(random.nextInt(MEMBERS.size()));
        String title = copies.get(random.nextInt(copies.size()));
        boolean has = borrowed.contains(new Borrowed(member, title));
        return member + (has ? " returns" : " borrows") + " the " + kind(title) + " " + title;
    }

    @Says("(\\w+) (?<outcome>borrows|can't borrow) the (\\w+) (\\w+)")
    String borrow(String member, String kind, String title) {
        if (borrowed.contains(new Borrowed(member, title))) {
            throw new Impossible(member + " already has it");
        }
        boolean lent = library.borrow(member, item(kind, title));
        if (lent) {
            borrowed.add(new Borrowed(member, title));
        }
        return lent ? "borrows" : "can't borrow";
    }

    @Says("(\\w+) returns the (\\w+) (\\w+)")
    void giveBack(String member, String kind, String title) {
        if (!borrowed.remove(new Borrowed(member, title))) {
            throw new Impossible(member + " doesn't have it");
        }
        library.giveBack(member, item(kind, title));
    }
}
