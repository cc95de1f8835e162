package onsite.integration.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import onsite.integration.scenario.Books;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.Thing;
import onsite.integration.scenario.Trouble;

/// Mirror the contacts: the Juniper API, and several syncs with changes in between. A thing is the time at which a
/// contact last changed before the first sync.
final class MirrorContacts implements Rules {
    private static final int PAGE_SIZE = 4;
    private static final long HOUR = 3_600;
    private static final Response EXPIRED = Response.error(410, "cursor_expired", "Start again without a cursor.");
    private static final List<String> MAILBOXES = List.of("sales", "office", "info", "orders", "hello");

    private final Books<Long> books;
    private final Map<Thing<Long>, Entry> contacts = new HashMap<>();
    private final Map<Thing<Long>, Exchange> latest = new HashMap<>();
    private final Map<Entry, Exchange> downloads = new HashMap<>();
    private final Map<String, Position> cursors = new HashMap<>();
    private final Set<Entry> listed = new HashSet<>();
    private long oldestAllowed;
    private int repeatsAllowed;

    /// In the order of the parts that bring them.
    enum Mishap implements Trouble {
        EMPTY_PAGE,
        EDITED_IN_SAME_SECOND,
        EDITED_AFTER_LISTING,
        EDITED,
        ADDED,
        EDITED_BEFORE_DOWNLOAD,
        DELETED,
        RESTORED,
        ADDED_AND_DELETED,
        DELETED_AFTER_LISTING,
        DELETED_AND_CURSOR_EXPIRES,
        ERROR,
        PAGE_ERROR,
        CURSOR_EXPIRES,
        KILLED_IN_SECOND_SYNC,
        KILLED
    }

    private record Entry(String id, int version, long updatedAt, boolean deleted) {}

    /// A page begins after this time and id.
    private record Position(long time, String id, boolean withDeleted) {
        boolean admits(Entry entry) {
            return (withDeleted || !entry.deleted)
                    && (entry.updatedAt == time ? entry.id.compareTo(id) > 0 : entry.updatedAt > time);
        }
    }

    MirrorContacts(Books<Long> books) {
        this.books = books;
        for (Thing<Long> thing : books.things()) {
            if (!thing.has(Mishap.ADDED) && !thing.has(Mishap.ADDED_AND_DELETED)) {
                contacts.put(thing, new Entry("ct_" + thing.number(), 1, thing.data(), thing.has(Mishap.RESTORED)));
            }
        }
    }

    static List<Thing<Long>> things(int part, int seed, Random random) {
        boolean even = seed % 2 == 0;
        var firstOfNext = List.of(Mishap.EDITED_IN_SAME_SECOND, Mishap.DELETED, Mishap.DELETED_AND_CURSOR_EXPIRES);
        // An expired cursor starts a new list, which would hide what a kill made the program skip.
        var absent = even ? EnumSet.of(Mishap.CURSOR_EXPIRES) : EnumSet.of(Mishap.KILLED, Mishap.KILLED_IN_SECOND_SYNC);
        absent.addAll(part < 4 ? EnumSet.range(firstOfNext.get(part - 1), Mishap.KILLED) : List.of());
        var allowed = EnumSet.complementOf(absent);
        var singles = List.copyOf(EnumSet.range(Mishap.EDITED, Mishap.DELETED_AND_CURSOR_EXPIRES));
        var sets = new ArrayList<>(Trouble.spread(singles, List.of(), 0, random));
        sets.add(even ? List.of(Mishap.ADDED, Mishap.DELETED_AFTER_LISTING) : List.of());
        sets.add(List.of(Mishap.ERROR, Mishap.ERROR, Mishap.PAGE_ERROR, Mishap.PAGE_ERROR));
        sets.addAll(List.of(List.of(Mishap.KILLED_IN_SECOND_SYNC), List.of(), List.of(Mishap.EMPTY_PAGE)));
        // These have to be on the first page, in the middle of the list, and in its last second.
        sets.addFirst(List.of(part < 4 ? Mishap.EDITED_AFTER_LISTING : Mishap.KILLED));
        sets.addFirst(List.of(Mishap.EDITED_IN_SAME_SECOND));
        sets.add(10, List.of(Mishap.CURSOR_EXPIRES));
        sets.add(List.of(Mishap.EDITED_IN_SAME_SECOND, Mishap.CURSOR_EXPIRES));
        sets.replaceAll(set -> set.stream().filter(allowed::contains).toList());
        return Thing.numbered(10, sets, n -> 1_700_000_000 + (HOUR + 1) * ((n - 10) / 6));
    }

    @Override
    public Response answer(Exchange exchange) {
        Request request = exchange.request();
        if (!request.route().equals("GET /v1/contacts")) {
            return books.thing("GET /v1/contacts/ct_", request.route())
                    .filter(contacts::containsKey)
                    .map(thing -> download(exchange, thing))
                    .orElse(Response.NOT_FOUND);
        }
        String since = request.query("updated_since").orElse("0");
        Optional<String> cursor = request.query("cursor");
        if (!since.matches("-?\\d{1,15}")) {
            return Response.error(400, "bad_time", "updated_since is a whole number of seconds.");
        } else if (cursor.isEmpty()) {
            boolean withDeleted = request.query("include_deleted").orElse("").equalsIgnoreCase("true");
            return page(exchange, new Position(Long.parseLong(since), "", withDeleted));
        } else if (!cursor.get().matches("pg\\+\\d+")) {
            return Response.error(400, "bad_cursor", "Send the next_cursor of the previous page, URL-encoded.");
        }
        Position from = cursors.get(cursor.get());
        return from == null ? EXPIRED : page(exchange, from);
    }

    private Response page(Exchange exchange, Position from) {
        for (Thing<Long> thing : books.things()) {
            latest.putIfAbsent(thing, exchange);
            if (listed.contains(entry(thing)) && from.time < newest(false)) {
                editIfStruck(exchange, thing, Mishap.EDITED_AFTER_LISTING);
            }
        }
        List<Thing<Long>> rest = contacts.keySet().stream()
                .filter(thing -> from.admits(entry(thing)))
                .sorted(Comparator.comparingLong((Thing<Long> thing) -> entry(thing).updatedAt)
                        .thenComparingInt(Thing::number))
                .toList();
        var data = new ArrayList<Entry>();
        for (Thing<Long> thing : rest) {
            Entry entry = entry(thing);
            Mishap expiry = entry.deleted ? Mishap.DELETED_AND_CURSOR_EXPIRES : Mishap.CURSOR_EXPIRES;
            if (exchange.request().query("cursor").isPresent() && books.strikes(thing, expiry)) {
                cursors.clear();
                return EXPIRED;
            } else if (books.strikes(thing, Mishap.PAGE_ERROR)) {
                return Response.SERVER_ERROR;
            } else if (data.isEmpty() ? books.strikes(thing, Mishap.EMPTY_PAGE) : thing.has(Mishap.EMPTY_PAGE)) {
                break;
            } else if (entry.updatedAt < oldestAllowed) {
                String message = "You listed %s again, but it's over an hour older than your last sync's latest change."
                        .formatted(entry.id);
                books.fail("listed-again", thing, message, exchange);
            }
            data.add(entry);
            latest.put(thing, exchange);
            if (data.size() == PAGE_SIZE) {
                break;
            }
        }
        listed.addAll(data);
        String next = data.size() < rest.size() ? "pg+" + books.exchanges().size() : null;
        if (next != null) {
            Entry last = data.isEmpty() ? null : data.getLast();
            cursors.put(next, last == null ? from : new Position(last.updatedAt, last.id, from.withDeleted));
        }
        var shown = data.stream().map(each -> each.id + (each.deleted ? " deleted" : " v" + each.version));
        exchange.showResponse(shown.toList() + " next=" + next);
        return Response.of(200, "data", data, "next_cursor", next);
    }

    private void editIfStruck(Exchange exchange, Thing<Long> thing, Mishap edit) {
        if (books.strikes(thing, edit)) {
            write(thing, newest(false), false);
            exchange.note(entry(thing).id + " was edited a moment ago");
        }
    }

    private Response download(Exchange exchange, Thing<Long> thing) {
        editIfStruck(exchange, thing, Mishap.EDITED_BEFORE_DOWNLOAD);
        latest.put(thing, exchange);
        if (entry(thing).version > 1 && books.strikes(thing, Mishap.DELETED_AFTER_LISTING)) {
            write(thing, entry(thing).updatedAt + 1, true);
            exchange.note("deleted a moment ago");
        }
        Entry entry = entry(thing);
        if (entry.deleted) {
            return Response.error(404, "not_found", "This contact was deleted.");
        } else if (books.strikes(thing, Mishap.ERROR)) {
            return Response.SERVER_ERROR;
        } else if ((downloads.size() > PAGE_SIZE && books.strikes(books.things(), Mishap.KILLED))
                || (entry.version > 1 && books.strikes(thing, Mishap.KILLED_IN_SECOND_SYNC))) {
            // After five downloads, a program that has saved nothing has to repeat one too many.
            repeatsAllowed += PAGE_SIZE;
            return Response.KILL;
        }
        Exchange before = downloads.put(entry, exchange);
        if (before != null && --repeatsAllowed < 0) {
            String message = "You downloaded version %s of %s again, which breaks the rules for fair use."
                    .formatted(entry.version, entry.id);
            books.fail("downloaded-again", thing, message, before, exchange);
        }
        exchange.showResponse("v" + entry.version + " " + email(thing));
        return Response.of(200, "id", entry.id, "version", entry.version, "email", email(thing));
    }

    private Entry entry(Thing<Long> thing) {
        return contacts.getOrDefault(thing, new Entry("ct_" + thing.number(), 0, 0, true));
    }

    private void write(Thing<Long> thing, long time, boolean deleted) {
        contacts.put(thing, new Entry(entry(thing).id, entry(thing).version + 1, time, deleted));
    }

    private String email(Thing<Long> thing) {
        String mailbox = MAILBOXES.get((thing.number() + entry(thing).version) % MAILBOXES.size());
        return mailbox + "@shop" + thing.number() + ".example";
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        sync(program);
        if (books.part() > 1) {
            long newest = newest(true);
            books.things().forEach(thing -> change(thing, newest));
            sync(program);
        }
        // Only a third sync shows what the second one saved.
        if (books.part() == 3) {
            books.things().stream()
                    .filter(thing -> thing.has(Mishap.DELETED) || thing.has(Mishap.ADDED))
                    .forEach(thing -> write(thing, newest(true) + 600, false));
            sync(program);
        }
    }

    private long newest(boolean withDeleted) {
        var entries = contacts.values().stream().filter(entry -> withDeleted || !entry.deleted);
        return entries.mapToLong(Entry::updatedAt).max().orElse(0);
    }

    private void change(Thing<Long> thing, long newest) {
        long later = Math.max(newest, thing.data()) + 2 * HOUR;
        for (Trouble trouble : thing.troubles()) {
            switch ((Mishap) trouble) {
                case EDITED, ADDED, RESTORED, KILLED_IN_SECOND_SYNC -> write(thing, later, false);
                case EDITED_IN_SAME_SECOND -> write(thing, newest, false);
                case DELETED, ADDED_AND_DELETED -> write(thing, later, true);
                case DELETED_AFTER_LISTING -> write(thing, later + 600, false);
                case DELETED_AND_CURSOR_EXPIRES -> write(thing, later + 600, true);
                default -> {}
            }
        }
    }

    private void sync(Program program) throws IOException, InterruptedException {
        latest.clear();
        List<String> printed = program.run("sync");
        new PrintedLines<>(books, "ct_", latest)
                .check(printed, it -> Optional.of(email(it)).filter(_ -> !entry(it).deleted), this::explain);
        oldestAllowed = newest(false) - HOUR;
        cursors.clear();
    }

    private String explain(Thing<Long> thing) {
        Entry entry = entry(thing);
        String change = entry.deleted ? "deleted" : "last changed";
        String missed = entry.deleted || downloads.containsKey(entry) ? "" : " You never downloaded that version.";
        return " %s was %s at %s, in version %s.".formatted(entry.id, change, entry.updatedAt, entry.version)
                + (listed.contains(entry) ? missed : " None of the pages that you read had that version.");
    }
}
