package onsite.app.study.anki;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.airlift.compress.v3.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import onsite.app.OldRows;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.app.platform.cards.CardAllowance;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.RecordJson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.Collation;

@Tag("slow")
class AnkiImportTest {
    private static final String NOTES = """
            create table notes (id integer primary key, guid, mid, flds);
            create table cards (nid, ord);
            insert into notes values (1, 'a', 1, '17' || char(31) || 'heap' || char(31) || 'a <b>tree</b>'),
                (2, 'b', 2, '{{c1::TCP}} or {{c2::UDP}}' || char(31));
            insert into cards values (1, 0), (1, 1), (2, 0), (2, 1);
            """;
    private static final List<String> CARDS = List.of(
            "heap → a **tree**", "a **tree** → heap", "[…] or UDP → **TCP** or UDP", "TCP or […] → TCP or **UDP**");

    @TempDir
    private Path home;

    private Ran run(String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }

    private Ran importing(String text) throws IOException {
        return run("import", Files.writeString(home.resolve("notes.txt"), text).toString());
    }

    private List<String> cards() {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            return store.journal().entries(CustomCard.KIND).current().stream()
                    .map(each -> each.body().question() + " → " + each.body().answer())
                    .toList();
        }
    }

    private byte[] collection(String sql) throws IOException, SQLException {
        Path file = Files.createTempFile(home, "collection", ".db");
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = database.createStatement()) {
            Collation.create(database, "unicase", new Collation() {
                @Override
                protected int xCompare(String one, String other) {
                    return one.compareTo(other);
                }
            });
            statement.executeUpdate("pragma journal_mode = wal; pragma synchronous = off;" + sql);
        }
        return Files.readAllBytes(file);
    }

    private String zip(Map<String, byte[]> entries) throws IOException {
        Path file = home.resolve("deck.apkg");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return file.toString();
    }

    /// As a protobuf message in SQL.
    private static String template(String front, String back) {
        String message = "\n" + (char) front.length() + front + "\022" + (char) back.length() + back;
        return "x'" + HexFormat.of().formatHex(message.getBytes(UTF_8)) + "'";
    }

    private List<String> cardsOf(String name, String text) throws IOException {
        run("cards", "import", Files.writeString(home.resolve(name), text).toString());
        return cards();
    }

    @Test
    void theSeparatorIsTheOneThatSplitsTheMostRows() throws IOException {
        assertThat(cardsOf("bits.csv", "Is a | b an OR?,Yes\nDoes for(;;) end?,No\nWhat is a lock?,A mutex\n"))
                .containsExactlyInAnyOrder(
                        "Is a | b an OR? → Yes", "Does for(;;) end? → No", "What is a lock? → A mutex");
    }

    @Test
    void aFirstCardMayStartWithAHashButACommentIsNone() throws IOException {
        assertThat(cardsOf("c.txt", "# My deck, from March\n#pragma once does what?\tGuards a header\nSSH port?\t22\n"))
                .hasSize(2)
                .anyMatch(card -> card.endsWith("pragma once does what? → Guards a header"));
    }

    @Test
    void columnNamesMakeATableCardsAndAreNoCard() throws IOException {
        Path file = Files.writeString(home.resolve("deck.csv"), "Question,Answer,Tags\nWhat is a latch?,A gate,\n");

        assertThat(run("import", file.toString()).out()).isEqualTo("Added 1 card.\n");
        assertThat(cards()).containsExactly("What is a latch? → A gate");
    }

    @Test
    void aLineWithoutATabContinuesTheAnswerUnlessItAsks() throws IOException {
        List<String> cards =
                cardsOf("long.txt", "ACID\tatomic\nconsistent, isolated\ndurable\nWhat is CAP?\nTTL\tTime to live\n");

        assertThat(cards).hasSize(2).noneMatch(card -> card.contains("CAP"));
        assertThat(cards)
                .anySatisfy(card -> assertThat(card).containsSubsequence("ACID →", "atomic", "isolated", "durable"));
    }

    @Test
    void aTextExportIsAddedOnceEvenAfterItsCardWasRemoved() {
        String file = "src/test/resources/onsite/app/study/anki/anki-notes.txt";
        assertThat(run("import", file).out()).isEqualTo("Added 1 card.\n");
        assertThat(run("cards", "import", file).out()).contains("Added 0 cards.", "Skipped 1 card");
        assertThat(cards()).containsExactly("What does an index cost? → Slower writes.");

        try (Store store = Store.open(home.resolve("onsite.db"))) {
            var own = store.journal().entries(CustomCard.KIND);
            own.remove(own.current().getFirst().id(), Instant.EPOCH);
        }
        run("import", file);
        assertThat(cards()).isEmpty();
    }

    @Test
    void headersSayWhichColumnsAreFields() throws IOException {
        Ran ran = importing("""
                        #separator:Semicolon
                        #html:true
                        #guid column:1
                        #notetype column:2
                        #tags column:5
                        a;Basic (and reversed card);"x; ""y""\";z;tag
                        b;Cloze;{{c1::a {{c2::b::letter}}}};More;tag
                        c;Basic;Draw it;<img src=a.png>;tag
                        d;Basic;Alone;;tag
                        """);
        assertThat(cards())
                .containsExactly(
                        "x; \"y\" → z", "z → x; \"y\"", "[…] → **a b**\n\nMore", "a [letter] → a **b**\n\nMore");
        assertThat(ran.out()).contains("\"Draw it\": it needs a picture", "\"Alone\": it has no answer");
    }

    @Test
    void anOldExportHasNoHeaderAndPlainTextStaysAsItIs() throws IOException {
        importing("List<T> or a*b*c?\tx < y\n");
        assertThat(cards()).containsExactly("List\\<T> or a\\*b\\*c? → x < y");
    }

    @Test
    void htmlBecomesMarkdown() {
        assertThat(CardSideTest.markdown("O(n<sup>2</sup>)&nbsp;is <b>slow </b>here<div>a_b</div><ul><li>x<li>y</ul>"
                        + "<pre><code>if a &lt; b:<br>  c *= 2</code></pre><style>p {}</style>"))
                .isEqualTo("O(n^2) is **slow** here  \na_b\n\n- x\n- y\n\n```\nif a < b:\n  c *= 2\n```");
    }

    @Test
    void anOldPackageFollowsItsTemplates() throws Exception {
        String types = """
                create table col (models);
                insert into col values ('{"1": {"id": 1, "flds": [{"name": "N"}, {"name": "F"}, {"name": "B"}], "tmpls": [
                  {"qfmt": "{{F}} {{type:B}}", "afmt": "{{F}} {{type:B}}"}, {"qfmt": "{{B}}", "afmt": "{{FrontSide}}{{F}}"}]},
                  "2": {"id": 2, "flds": [{"name": "T"}, {"name": "E"}], "tmpls": [{"qfmt": "{{cloze:T}}", "afmt": "{{cloze:T}}{{E}}"}]}}');
                """;
        String file = zip(Map.of("collection.anki2", collection(NOTES + types)));
        assertThat(run("import", file).out()).isEqualTo("Added 4 cards.\n");
        assertThat(run("import", file).out()).startsWith("Added 0 cards.");
        assertThat(cards()).isEqualTo(CARDS);
    }

    @Test
    void aNewPackageIsCompressedAndHasADecoyForOldVersions() throws Exception {
        String types = """
                create table fields (ntid, ord, name text collate unicase, primary key (ntid, ord)) without rowid;
                create unique index names on fields (name, ntid);
                create table templates (ntid, ord, name text collate unicase, config, primary key (ntid, ord)) without rowid;
                insert into fields values (1, 0, 'N'), (1, 1, 'F'), (1, 2, 'B'), (2, 0, 'T'), (2, 1, 'E');
                insert into templates values (1, 0, '', %s), (1, 1, '', %s), (2, 0, '', %s);
                """.formatted(
                template("{{F}}", "{{B}}"), template("{{B}}", "{{F}}"), template("{{cloze:T}}", "{{cloze:T}}{{E}}"));
        var packed = new ByteArrayOutputStream();
        try (var out = new ZstdOutputStream(packed)) {
            out.write(collection(NOTES + types));
        }
        run("import", zip(Map.of("collection.anki2", new byte[1], "collection.anki21b", packed.toByteArray())));
        assertThat(cards()).isEqualTo(CARDS);

        byte[] cut = Arrays.copyOf(packed.toByteArray(), packed.size() / 2);
        Ran.assertRefused(run("import", zip(Map.of("collection.anki21b", cut))), "damaged or incomplete");
    }

    @Test
    void onsitesOwnExportsHaveNoPathsAndAddNothing() throws IOException {
        importing("#html:false\nWhy?\tBecause.");
        Path csv = home.resolve("cards.csv");
        Path apkg = home.resolve("cards.apkg");
        run("cards", "export", "--csv", csv.toString());
        run("cards", "export", "--apkg", apkg.toString());
        try (var zip = new ZipFile(apkg.toFile())) {
            byte[] collection =
                    zip.getInputStream(zip.getEntry("collection.anki2")).readAllBytes();
            assertThat(Files.readString(csv) + new String(collection, ISO_8859_1))
                    .doesNotContain(home.toString(), "onsite-anki", TestContent.FEW.toString());
        }
        assertThat(run("import", csv.toString()).out()).startsWith("Added 0 cards.");
        assertThat(run("import", apkg.toString()).out()).startsWith("Added 0 cards.");
    }

    @Test
    void aRefusalNamesItsCauseOrItsLimit() throws IOException {
        Ran.assertRefused(run("import", zip(Map.of("sheet.xml", new byte[1]))), "neither an Anki package");
        Ran.assertRefused(run("import", zip(Map.of("collection.anki2", new byte[999]))), "damaged");
        Ran.assertRefused(importing("#html:true\na\tb\n\"c\td"), "A quote opens in line 3");
        Ran.assertRefused(importing("a\tb\n".repeat(10_001)), "more than 10,000 cards, the limit");
        Ran.assertRefused(importing("a\t" + "b".repeat(20_000_000)), "larger than 20 MB, the limit");
        try (var sparse = new RandomAccessFile(home.resolve("large.json").toFile(), "rw")) {
            sparse.setLength(2_000_000_001L);
        }
        Ran.assertRefused(run("import", home.resolve("large.json").toString()), "larger than 2 GB, the limit");
        assertThat(cards()).isEmpty();
    }

    @Test
    void noTextBreaksTheReadersOrLosesAWord() {
        var random = new Random(5);
        List<String> parts = List.of(
                "{{c1::",
                "{{c2::",
                "}}",
                "::",
                "<b>",
                "</b>",
                "<pre>",
                "<code>",
                "</code>",
                "<li>",
                "<div>",
                "</div>",
                "<td>",
                "<a href=x>",
                "<br>",
                "\t",
                "\n",
                " ",
                "*",
                "$",
                "\\");
        for (int i = 0; i < 1000; i++) {
            String html = random.ints(random.nextInt(20), 0, parts.size())
                            .mapToObj(parts::get)
                            .collect(Collectors.joining())
                    + "end";
            var cloze = new Cloze(html);
            assertThat(CardSideTest.markdown(html)).as(html).contains("end");
            assertThat(cloze.numbers())
                    .as(html)
                    .allMatch(number ->
                            CardSideTest.markdown(cloze.side(number, true)).contains("end"));
        }
    }

    @Test
    void codeTypedIntoAFieldKeepsItsIndentation() {
        assertThat(CardSideTest.markdown("if a:<br>&nbsp; b()<div>&nbsp; c()</div>"))
                .isEqualTo("if a:  \n\u00a0\u00a0b()  \n\u00a0\u00a0c()");
    }

    private static final String ONE_TYPE = """
    create table notes (id integer primary key, guid, mid, flds);
    create table cards (nid, ord, did);
    create table col (models, decks);
    insert into notes values (1, 'a', 1, 'heapsort' || char(31) || 'n log n');
    insert into cards values (1, 0, 5), (1, 1, 5);
    insert into col values ('{"1": {"id": 1, "flds": [{"name": "Name"}, {"name": "Time"}], "tmpls": [
      {"qfmt": "Worst-case time of {{Name}}?", "afmt": "{{FrontSide}}<hr id=answer>{{Time}}[sound:a.mp3]"},
      {"qfmt": "Extra space of {{Name}}?", "afmt": "<img src=a%20b.gif>"}]}}', '{"5": {"id": 5, "name": "CS::Sorts"}}');
    """;

    private String packageWithAPicture(byte[] picture) throws Exception {
        return zip(Map.of(
                "collection.anki2",
                collection(ONE_TYPE),
                "media",
                "{\"0\": \"a b.gif\"}".getBytes(UTF_8),
                "0",
                picture));
    }

    @Test
    void aTemplatesOwnWordsItsDeckAndItsPictureSurviveBothExports() throws Exception {
        byte[] picture = "GIF89a".getBytes(UTF_8);
        String name = CardPicture.nameOf(picture).orElseThrow();
        assertThat(run("import", packageWithAPicture(picture)).out())
                .contains("Added 2 cards.", "1 card has sound or video");
        Path apkg = home.resolve("all.apkg");
        Path json = home.resolve("all.json");
        run("cards", "export", "--apkg", apkg.toString());
        run("export", json.toString());

        for (Path export : List.of(apkg, json)) {
            home = Files.createTempDirectory(home, "other");
            run("import", export.toString());
            assertThat(cards())
                    .containsExactly(
                            "Worst-case time of heapsort? → n log n(media left out)",
                            "Extra space of heapsort? → ![Picture](" + name + ")");
            assertThat(run("cards").out()).contains("CS / Sorts");
            try (Store store = Store.open(home.resolve("onsite.db"))) {
                assertThat(new CardStore(store.journal()).picture(name)).contains(CardPicture.of(picture));
            }
        }
    }

    @Test
    void theSameTextUnderAnotherIdIsKnown() throws IOException {
        importing("#html:true\n#guid column:1\na\tWhy?\tOne<br>Two\nb\tWhy?\tOne<p>Two");
        assertThat(cards()).hasSize(1);
    }

    @Test
    void aLostPictureHasItsCause() throws Exception {
        assertThat(run("import", packageWithAPicture(new byte[0])).out()).contains("isn't in the file");
        assertThat(run("import", packageWithAPicture(new byte[9])).out()).contains("isn't a PNG");
        assertThat(run("import", packageWithAPicture(new byte[5_000_001])).out())
                .contains("limit of 5 MB");
    }

    @Test
    void picturesHaveALimitForEachPerson() throws Exception {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            CardPicture large = CardPicture.of(new byte[CardPicture.BYTES_MAX]);
            for (int i = 0; i < 10; i++) {
                String name = "onsite-%032d.png".formatted(i);
                store.journal().entries(CardPicture.KIND).put(name, large, Instant.EPOCH);
                store.journal()
                        .entries(CustomCard.KIND)
                        .put("c" + i, new CustomCard("What?", "![](" + name + ")"), Instant.EPOCH);
            }
        }
        assertThat(run("import", packageWithAPicture("GIF89a".getBytes(UTF_8))).out())
                .contains("Added 1 card.", "limit of 50 MB");

        run("import", "--undo");
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new CardStore(store.journal()).remove(CustomCard.WRITTEN_DECK, Instant.now());
        }
        assertThat(run("import", packageWithAPicture("GIF89a".getBytes(UTF_8))).out())
                .contains("erases 1 picture of cards that you removed")
                .doesNotContain("limit of 50 MB");
        run("import", "--undo");
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            assertThat(new CardStore(store.journal()).unusedPictures()).hasSize(10);
            assertThat(new CardStore(store.journal()).pictureBytes()).isLessThan(CardPicture.TOTAL_BYTES_MAX);
        }
    }

    @Tag("long")
    @Test
    void aFullCollectionTakesNoMoreAndItsExportIsRead() throws IOException {
        Map<String, CustomCard> full = new HashMap<>();
        int side = CardAllowance.CHARACTERS_MAX / CardAllowance.CARDS_MAX / 2;
        for (int i = 0; i < CardAllowance.CARDS_MAX; i++) {
            String id = "%020d".formatted(i);
            full.put(id, new CustomCard(id + "q".repeat(side - id.length()), "a".repeat(side)));
        }
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            store.journal().entries(CustomCard.KIND).addMissing(full, Instant.EPOCH);
            var small = new CustomCard("Why?", "So.");
            assertThat(new CardStore(store.journal()).fits("new", small)).isFalse();
            assertThat(new CardStore(store.journal()).fits("0".repeat(20), small))
                    .isTrue();
        }
        full.clear();
        assertThat(importing("Why?\tBecause.").out()).contains("Added 0 cards.", CardAllowance.LIMIT);

        String file = home.resolve("all.apkg").toString();
        run("cards", "export", "--apkg", file);
        home = Files.createDirectory(home.resolve("other"));
        assertThat(run("import", file).out()).containsPattern("Added 100,?000 cards");
    }

    @Test
    void longAnswersAndSharedClozesAreAdded() throws IOException {
        String answer = "<p>Store each paste under a short random key.</p>".repeat(280);
        importing("#html:true\n{{c1,2::a}} {{c3::b}} {{c2::c}}\t\nDesign a pastebin\t" + answer);
        assertThat(cards())
                .hasSize(4)
                .startsWith("[…] b c → **a** b c", "[…] b […] → **a** b **c**", "a […] c → a **b** c");
        assertThat(importing("#html:true\nMore\t" + answer.repeat(10)).out()).contains("more than 100,000 characters");
    }

    @Test
    void aCardFromAnEarlierReleaseIsKnownEvenAfterAnEdit() throws IOException {
        var old = new CustomCard("Cost?", "Safe\n\n1. a\n1. \\\\(n^2\\\\)");
        String id = ImportedCard.idOf(old.question() + "\n\n" + old.answer());
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new OldRows(store.journal())
                    .add(
                            "own-card",
                            id,
                            RecordJson.write(Map.of("question", old.question(), "answer", old.answer())),
                            Instant.EPOCH)
                    .convert();
            store.journal().entries(CustomCard.KIND).put(id, new CustomCard("Cost?", "High"), Instant.EPOCH);
        }
        importing("#html:true\nCost?\t<h3>Safe</h3><ol><li>a<li>\\(n^2\\)</ol>");
        assertThat(cards()).containsExactly("Cost? → High");
    }

    @Tag("long")
    @Test
    void onsiteReadsItsOwnExportBeyondTheLimitsForOtherFiles() throws IOException {
        Map<String, CustomCard> many = new LinkedHashMap<>();
        for (int i = 0; i < 20_003; i++) {
            many.put(ImportedCard.idOf("card " + i), new CustomCard("Question " + i, "\"A\"\n\n" + "a".repeat(1000)));
        }
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            store.journal().entries(CustomCard.KIND).addMissing(many, Instant.EPOCH);
        }
        List<String> expected = cards();
        for (String format : List.of("apkg", "csv")) {
            String file = home.resolve("cards." + format).toString();
            run("cards", "export", "--" + format, file);
            home = Files.createTempDirectory(home, "other");
            run("cards", "import", file);
            assertThat(cards().equals(expected)).as(format).isTrue();
        }
    }

    @Test
    void differentNotesWithOneGuidAreAllAddedOnce() throws IOException {
        String notes = "#guid column:1\nsame\tWhy?\tBecause.\nsame\tHow?\tSo.\nsame\tWhy?\tBecause.";
        assertThat(importing(notes).out()).startsWith("Added 2 cards.");
        assertThat(importing(notes).out()).startsWith("Added 0 cards.");
    }
}
