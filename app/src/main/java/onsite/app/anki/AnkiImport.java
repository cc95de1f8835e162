package onsite.app.anki;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import onsite.app.store.CustomCard;
import onsite.app.store.Journal;
import onsite.app.store.JournalEntries;
import onsite.app.store.JournalEntry;
import onsite.app.store.JournalEntryKind;
import onsite.app.store.SubmissionId;
import onsite.app.text.SizeLimit;
import onsite.app.text.TextFileDecoder;
import onsite.app.text.TextLayout;
import onsite.catalog.Decks;
import onsite.exercise.text.HumanFormat;

/// The cards read from one Anki file.
///
/// A card's id is derived from Anki's id, or else from its text. So a second import adds nothing, and undoes neither an
/// edit nor a removal.
public final class AnkiImport {
    public static final SizeLimit PACKAGE =
            new SizeLimit(200, "an Anki package", "Export it without media, or one deck at a time.");
    public static final SizeLimit TEXT = new SizeLimit(20, "a text file from Anki", "Export one deck at a time.");
    static final int CARDS_MAX = 10_000;
    public static final String LIMITS =
            "a package of up to 200 MB or a text file of up to 20 MB, with up to 10,000 cards";

    private static final int NAMED_MAX = 20;

    /// Allows for HTML markup, which rarely makes a field ten times as long.
    private static final int HTML_CHARACTERS_MAX = 10 * CustomCard.CHARACTERS_MAX;

    /// Nothing was imported. The message says why.
    public static final class Refused extends RuntimeException {
        Refused(String sentence) {
            super(sentence + " Nothing was imported.");
        }

        Refused(String sentence, Exception cause) {
            super(sentence + " Nothing was imported.", cause);
        }
    }

    private final Map<String, CustomCard> cards = new LinkedHashMap<>();
    private final Set<String> seen = new HashSet<>();
    private final List<String> skipped = new ArrayList<>();
    private final Set<String> builtIn;
    private int notes;
    private int total;

    private AnkiImport(Decks decks) {
        this.builtIn = new HashSet<>();
        decks.cards().forEach(card -> builtIn.add(card.id().text()));
    }

    /// Whether a file is an Anki export. Peeks at the stream without consuming it. Old text exports have no header,
    /// but end in `.txt`.
    public static boolean recognizes(BufferedInputStream in, String name) throws IOException {
        String start = TextFileDecoder.decode(peek(in, 4096));
        String first =
                start.replaceFirst("^(\ufeff|ï»¿)", "").lines().findFirst().orElse("");
        return isZip(in)
                || AnkiTextReader.HEADER.matcher(first).matches()
                || (name.toLowerCase(Locale.ROOT).endsWith(".txt")
                        && first.contains("\t")
                        && !first.matches("(?i)\\s*\\{\\s*\".*|(.*\t)?company( name)?(\t.*)?"));
    }

    private static byte[] peek(BufferedInputStream in, int bytes) throws IOException {
        in.mark(bytes);
        byte[] start = in.readNBytes(bytes);
        in.reset();
        return start;
    }

    private static boolean isZip(BufferedInputStream in) throws IOException {
        return new String(peek(in, 4), StandardCharsets.ISO_8859_1).equals("PK\3\4");
    }

    /// @param name the file name, for error messages
    /// @param decks the built-in decks, whose cards are skipped if the file contains them
    /// @throws Refused if the file is damaged, too large, or has no cards
    public static AnkiImport read(BufferedInputStream in, String name, Decks decks) throws IOException {
        var read = new AnkiImport(decks);
        if (isZip(in)) {
            read.readPackage(in, name);
        } else {
            var bytes = new ByteArrayOutputStream();
            if (!TEXT.copy(in, bytes)) {
                throw new Refused(TEXT.refusal(name));
            }
            String text = TextFileDecoder.decode(bytes.toByteArray());
            if (text.indexOf(0) >= 0) {
                throw new Refused(name + " is neither text nor an Anki package.");
            }
            new AnkiTextReader(text).read(read::take);
        }
        if (read.total == 0) {
            throw new Refused(name + " has no cards.");
        }
        return read;
    }

    private void readPackage(InputStream in, String name) throws IOException {
        Path copy = Files.createTempFile("onsite-anki", ".apkg");
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                if (!PACKAGE.copy(in, out)) {
                    throw new Refused(PACKAGE.refusal(name));
                }
            }
            AnkiPackageReader.read(copy, this::take);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private void take(ImportedNote note) {
        notes++;
        // A package lists a cloze note once for each of its cards.
        if (note.guid().isEmpty() || seen.add(note.guid() + " " + note.template())) {
            if (note.front().length() + note.back().length() > HTML_CHARACTERS_MAX) {
                total++;
                skip(note.front(), "it's too long");
            } else {
                Cloze.cards(note).forEach(this::takeCard);
            }
        }
        if (Math.max(notes, total) > CARDS_MAX) {
            throw new Refused(
                    "This file has more than 10,000 cards, the limit for one import. Export one deck at a time.");
        }
    }

    private void takeCard(ImportedNote card) {
        total++;
        String question = HtmlToMarkdown.of(card.front());
        String answer = HtmlToMarkdown.of(card.back());
        if (builtIn.contains(card.guid())) {
            return;
        }
        if (question.isBlank() || answer.isBlank()) {
            skip(question + answer, "it has no " + (question.isBlank() ? "question" : "answer"));
        } else if (isMedia(question) || isMedia(answer) || answer.contains("image-occlusion:")) {
            skip(question, "it needs a picture or a sound");
        } else if (Math.max(question.length(), answer.length()) > CustomCard.CHARACTERS_MAX) {
            skip(question, "a side has more than 10,000 characters");
        } else {
            cards.putIfAbsent(id(card, question + "\n\n" + answer), new CustomCard(question, answer));
        }
    }

    private static boolean isMedia(String side) {
        return side.replace(HtmlToMarkdown.MEDIA, "").isBlank();
    }

    /// A user's card that was exported to Anki keeps its id on reimport.
    private static String id(ImportedNote card, String text) {
        if (card.template() == 0 && SubmissionId.of(card.guid()).isPresent()) {
            return card.guid();
        }
        String name = card.guid().isEmpty() ? text : card.guid() + " " + card.template();
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    private void skip(String question, String reason) {
        skipped.add("Skipped \"%s\": %s.".formatted(TextLayout.cut(question.replaceAll("\\s+", " "), 50), reason));
    }

    /// @param questions of the first ten new cards, one plain line each
    /// @param losses sentences
    public record Preview(int added, int known, List<String> questions, List<String> losses) {}

    /// Describes what [#addTo] would do, and changes nothing.
    public Preview preview(Journal journal) {
        JournalEntries<CustomCard> own = journal.entries(JournalEntryKind.OWN_CARD);
        Set<CustomCard> there =
                own.current().stream().map(JournalEntry::body).collect(Collectors.toCollection(HashSet::new));
        List<String> questions = cards.entrySet().stream()
                .filter(card ->
                        there.add(card.getValue()) && own.find(card.getKey()).isEmpty())
                .map(card -> TextLayout.cut(card.getValue().question().replaceAll("\\s+", " "), 100))
                .toList();
        return new Preview(
                questions.size(),
                total - skipped.size() - questions.size(),
                questions.stream().limit(10).toList(),
                skipped.stream().limit(NAMED_MAX).toList());
    }

    /// Adds the cards that the person doesn't have yet.
    ///
    /// @return what happened, in sentences
    public List<String> addTo(Journal journal, Instant now) {
        JournalEntries<CustomCard> own = journal.entries(JournalEntryKind.OWN_CARD);
        Set<CustomCard> there =
                own.current().stream().map(JournalEntry::body).collect(Collectors.toCollection(HashSet::new));
        Map<String, CustomCard> missing = new LinkedHashMap<>(cards);
        missing.values().removeIf(card -> !there.add(card));
        List<CustomCard> added = own.addMissing(missing, now);
        List<String> sentences = new ArrayList<>();
        sentences.add("Added " + HumanFormat.count(added.size(), "card") + ".");
        int known = total - skipped.size() - added.size();
        if (known > 0) {
            sentences.add("Skipped " + HumanFormat.count(known, "card") + " that Onsite already knows.");
        }
        long media = added.stream()
                .filter(card -> (card.question() + card.answer()).contains(HtmlToMarkdown.MEDIA))
                .count();
        if (media > 0) {
            sentences.add("Left out the pictures and sounds in " + HumanFormat.count(media, "card") + ".");
        }
        skipped.stream().limit(NAMED_MAX).forEach(sentences::add);
        if (skipped.size() > NAMED_MAX) {
            sentences.add("Skipped " + (skipped.size() - NAMED_MAX) + " more for similar reasons.");
        }
        return sentences;
    }
}
