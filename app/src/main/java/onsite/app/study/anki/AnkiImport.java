package onsite.app.study.anki;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import onsite.app.platform.cards.CardAllowance;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.TemporaryFiles;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.text.TextFileDecoder;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.SideBySide;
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

    /// The start of a text file that Onsite wrote.
    public static final String OWN_HEADER = """
            #separator:Comma
            #html:true
            #notetype:Onsite
            #guid column:1
            #deck column:2
            #tags column:5
            """;

    /// Cards that Onsite exported don't count toward [#CARDS_MAX]. This limit and the next protect the heap.
    static final int OWN_CARDS_MAX = 2 * CardAllowance.CARDS_MAX;

    private static final int TOTAL_CHARACTERS_MAX = 100_000_000;

    /// Allows for markup, scripts and embedded pictures.
    static final int HTML_CHARACTERS_MAX = 2_000_000;

    static final String TOO_MUCH_HTML = "a side has more than 2 million characters of HTML";

    /// Nothing was imported. The message says why.
    public static final class Refused extends RuntimeException {
        Refused(String sentence) {
            super(sentence + " Nothing was imported.");
        }

        Refused(String sentence, Exception cause) {
            super(sentence + " Nothing was imported.", cause);
        }
    }

    private final List<ImportedCard> cards = new ArrayList<>();
    private final AnkiMedia media = new AnkiMedia();
    private final Map<String, CardStyle> styles = new HashMap<>();
    private final List<CardImportPlan.Skip> skipped = new ArrayList<>();
    private final Set<String> builtIn;
    private boolean isPackage;
    private long characters;
    private int foreign;
    private final Set<String> ids = new HashSet<>();
    private int total;
    private SideBySide original = SideBySide.NONE;

    private AnkiImport(Decks decks) {
        this.builtIn = new HashSet<>();
        decks.cards().forEach(card -> builtIn.add(card.id().text()));
    }

    /// Whether a file has cards. Peeks at the stream without consuming it. Old text exports have no header,
    /// but end in `.txt`.
    public static boolean recognizes(BufferedInputStream in, String name) throws IOException {
        String start = TextFileDecoder.decode(peek(in, 4096));
        String first =
                start.replaceFirst("^(\ufeff|ï»¿)", "").lines().findFirst().orElse("");
        return isZip(in)
                || AnkiTextReader.HEADER.matcher(first).matches()
                || AnkiTextReader.namesCardColumns(start)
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
    /// @param answers about the columns of a text file
    /// @throws Refused if the file is damaged, too large, or has no cards
    public static AnkiImport read(BufferedInputStream in, String name, Decks decks, ImportAnswers answers)
            throws IOException {
        var read = new AnkiImport(decks);
        if (isZip(in)) {
            read.readPackage(in, name);
        } else if (new String(peek(in, OWN_HEADER.length()), StandardCharsets.UTF_8).equals(OWN_HEADER)) {
            AnkiTextReader.readOwnExport(
                    new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)), read::take);
        } else {
            var bytes = new ByteArrayOutputStream();
            if (!TEXT.copy(in, bytes)) {
                throw new Refused(TEXT.refusal(name));
            }
            String text = TextFileDecoder.decode(bytes.toByteArray());
            if (text.indexOf(0) >= 0) {
                throw new Refused(name + " is neither text nor an Anki package.");
            }
            read.original = new AnkiTextReader(text).read(answers, read::take);
        }
        if (read.total == 0) {
            throw new Refused(name + " has no cards.");
        }
        return read;
    }

    private void readPackage(InputStream in, String name) throws IOException {
        Path copy = TemporaryFiles.file();
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                if (!PACKAGE.copy(in, out)) {
                    throw new Refused(PACKAGE.refusal(name));
                }
            }
            isPackage = true;
            AnkiPackageReader.read(copy, media, this::take);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private void take(ImportedNote note) {
        total++;
        if (!builtIn.contains(note.guid())) {
            foreign += ImportedCard.isOwn(note) ? 0 : 1;
            convert(note);
        }
        if (foreign > CARDS_MAX) {
            throw overLimit("10,000 cards");
        }
        if (total > OWN_CARDS_MAX) {
            throw overLimit("200,000 cards from Onsite");
        }
        if (characters > TOTAL_CHARACTERS_MAX) {
            throw overLimit("100 million characters of text");
        }
    }

    private static Refused overLimit(String limit) {
        return new Refused(
                "This file has more than " + limit + ", the limit for one import. Export one deck at a time.");
    }

    private void convert(ImportedNote note) {
        if (Math.max(note.front().length(), note.back().length()) > HTML_CHARACTERS_MAX) {
            skip(note.front(), TOO_MUCH_HTML);
            return;
        }
        CardStyle style = styles.computeIfAbsent(note.style(), CardStyle::new);
        CardSide front = CardSide.of(note.front(), true, style, media);
        CardSide whole = CardSide.of(note.back(), false, style, media);
        CardSide back = isPackage ? whole.after(front) : whole;
        if (!note.fault().isEmpty()) {
            skip(front.markdown(), note.fault());
        } else if (CardSide.isEmpty(front.markdown())) {
            skip(back.markdown(), whyEmpty(front, "question"));
        } else if (CardSide.isEmpty(back.markdown())) {
            skip(front.markdown(), whyEmpty(back, "answer"));
        } else if (Math.max(front.markdown().length(), back.markdown().length()) > CustomCard.CHARACTERS_MAX) {
            skip(front.markdown(), "a side has more than 100,000 characters");
        } else {
            characters += front.markdown().length() + back.markdown().length();
            ImportedCard card = ImportedCard.of(note, front, back);
            cards.add(ids.add(card.id()) || !card.hasGuid() ? card : card.asTwin());
        }
    }

    private static String whyEmpty(CardSide side, String name) {
        return side.losses().stream()
                .findFirst()
                .map(loss -> loss == CardLoss.SCRIPT
                        ? "its " + name + " is empty without " + loss.words()
                        : "it needs " + loss.words())
                .orElse("it has no " + name);
    }

    private void skip(String question, String reason) {
        skipped.add(CardImportPlan.Skip.of(question, reason));
    }

    /// The rows of a text file, under what each column holds.
    SideBySide original() {
        return original;
    }

    /// @param questions of the first ten new cards, one plain line each
    /// @param losses sentences
    public record Preview(int added, int known, List<String> questions, List<String> losses) {}

    /// Describes what [#addTo] would do, and changes nothing.
    public Preview preview(Journal journal) {
        var plan = new CardImportPlan(journal, cards, media.pictures(), skipped);
        int added = plan.cards().size();
        List<String> questions = plan.cards().values().stream()
                .limit(10)
                .map(card -> CardMarkup.line(card.question(), 100))
                .toList();
        return new Preview(added, total - plan.skipped() - added, questions, plan.losses());
    }

    /// Adds the cards that the person doesn't have yet.
    ///
    /// @return what happened, in sentences
    public List<String> addTo(Journal journal, Instant now) {
        var plan = new CardImportPlan(journal, cards, media.pictures(), skipped);
        plan.evicted().forEach(new CardStore(journal)::erasePicture);
        if (!plan.pictures().isEmpty()) { // first, so that an interruption leaves no card without its pictures
            journal.entries(CardPicture.KIND).addMissing(plan.pictures(), now);
        }
        int added =
                journal.entries(CustomCard.KIND).addMissing(plan.cards(), now).size();
        List<String> sentences = new ArrayList<>();
        sentences.add("Added " + HumanFormat.count(added, "card") + ".");
        int known = total - plan.skipped() - added;
        if (known > 0) {
            sentences.add("Skipped " + HumanFormat.count(known, "card") + " that Onsite already knows.");
        }
        sentences.addAll(plan.losses());
        return sentences;
    }
}
