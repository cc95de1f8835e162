package onsite.app.platform.web;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.store.erasure.Erasable;

/// The addresses that delete, restore and erase one thing. Opening one asks, and posting to it acts.
public final class TrashLink {
    public static final String PATH = "/trash";
    public static final String DELETE = PATH + "/delete";
    public static final String RESTORE = PATH + "/restore";
    public static final String ERASE = PATH + "/erase";

    /// Not the pages that a friend sees.
    private static final Pattern DEBRIEF =
            Pattern.compile("/(?!r/|interviewer/|together/)([a-z-]+)/(?:.*/)?([0-9a-z]{26})");

    private TrashLink() {}

    public static String delete(Erasable.Type type, String id) {
        return of(DELETE, type, id);
    }

    public static String restore(Erasable.Type type, String id) {
        return of(RESTORE, type, id);
    }

    public static String erase(Erasable.Type type, String id) {
        return of(ERASE, type, id);
    }

    /// Deletes the round or the practice call whose debrief has this path.
    public static Optional<String> deleteDebriefed(String path) {
        Matcher page = DEBRIEF.matcher(path);
        if (!page.matches()) {
            return Optional.empty();
        }
        boolean isCall = page.group(1).equals(Erasable.Type.NEGOTIATION.id());
        return Optional.of(delete(isCall ? Erasable.Type.NEGOTIATION : Erasable.Type.ROUND, page.group(2)));
    }

    private static String of(String path, Erasable.Type type, String id) {
        return FormParams.address(path, new TreeMap<>(Map.of("type", type.id(), "id", id)));
    }
}
