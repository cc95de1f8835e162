package onsite.app.platform.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.InflaterInputStream;
import onsite.app.platform.files.PdfLayout.Word;
import onsite.app.platform.text.BadInputException;
import org.apache.fontbox.FontBoxFont;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSDocument;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.font.CIDFontMapping;
import org.apache.pdfbox.pdmodel.font.FontMapper;
import org.apache.pdfbox.pdmodel.font.FontMappers;
import org.apache.pdfbox.pdmodel.font.FontMapping;
import org.apache.pdfbox.pdmodel.font.PDCIDSystemInfo;
import org.apache.pdfbox.pdmodel.font.PDFontDescriptor;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;

/// Finds the words of a PDF with PDFBox, and has [PdfLayout] put them in order.
final class PdfReader extends PDFTextStripper {

    /// A page with fewer has at most a page number, or a scanner's stamp.
    private static final int WORDS_MIN = 5;

    private static final long UNPACKED_BYTES_MAX = 100_000_000;

    private final List<Word> words = new ArrayList<>();
    private int characters;

    /// TeX writes no spaces, and squeezes the gaps of a full line.
    private PdfReader() {
        setSpacingTolerance(0.3f);
        setAverageCharTolerance(0.2f);
    }

    static FileText read(byte[] file) throws IOException {
        useBundledFont();
        try (PDDocument document = Loader.loadPDF(file)) {
            if (document.getNumberOfPages() > Documents.PAGES_MAX) {
                throw new BadInputException(
                        "This PDF has more than 50 pages, which is the limit. Export only the pages that you need.");
            }
            refuseBomb(document.getDocument());
            FileText read = new PdfReader().readPages(document, isComplete(file));
            Documents.requireLength(read.text().length());
            return read;
        } catch (InvalidPasswordException e) {
            throw new BadInputException("This PDF has a password. Save a copy without one, or paste its text.", e);
        }
    }

    /// Refuses the usual kind at once, rather than at the process's limits. Pictures are never unpacked.
    private static void refuseBomb(COSDocument document) {
        long left = UNPACKED_BYTES_MAX;
        for (COSObjectKey key : List.copyOf(document.getXrefTable().keySet())) {
            if (document.getObjectFromPool(key).getObject() instanceof COSStream stream
                    && !COSName.IMAGE.equals(stream.getCOSName(COSName.SUBTYPE))) {
                left -= inflatedLength(stream, left + 1);
            }
            if (left < 0) {
                throw new BadInputException(
                        "This PDF unpacks to more than 100 MB, which is the limit. " + Converter.Format.PDF.advice);
            }
        }
    }

    private static long inflatedLength(COSStream stream, long max) {
        long length = 0;
        try (var in = new InflaterInputStream(stream.createRawInputStream())) {
            var buffer = new byte[1 << 14];
            for (int read = in.read(buffer); read >= 0 && length < max; read = in.read(buffer)) {
                length += read;
            }
        } catch (IOException _) {
            // It isn't deflated, or it ends here.
        }
        return length;
    }

    /// PDFBox repairs what it can of a file that was cut off, without saying so.
    private static boolean isComplete(byte[] file) {
        int length = Math.min(file.length, Signature.BYTES);
        return Signature.start(Arrays.copyOfRange(file, file.length - length, file.length))
                .contains("%%EOF");
    }

    private FileText readPages(PDDocument document, boolean isComplete) throws IOException {
        List<String> paragraphs = new ArrayList<>();
        List<String> withoutText = new ArrayList<>();
        for (int page = 1; page <= document.getNumberOfPages(); page++) {
            words.clear();
            setStartPage(page);
            setEndPage(page);
            var _ = getText(document);
            if (words.size() < WORDS_MIN) {
                withoutText.add(String.valueOf(page));
            }
            paragraphs.addAll(PdfLayout.paragraphs(words));
        }
        if (withoutText.size() == document.getNumberOfPages()) {
            throw new BadInputException(
                    isComplete
                            ? "This PDF looks like a scan: it has no text that Onsite can read. Choose the original"
                                    + " document, or paste its text."
                            : Converter.Format.PDF.damaged());
        }
        String note = isComplete ? "" : "This PDF seems to be cut off, so check that nothing is missing. ";
        if (!withoutText.isEmpty()) {
            note += "Onsite found no text on page%s %s, which may be scanned."
                    .formatted(withoutText.size() == 1 ? "" : "s", String.join(", ", withoutText));
        }
        // A sentence may go on in the next column, or on the next page.
        String text = String.join("\n\n", paragraphs).replaceAll("\n\n(?=\\p{Ll})", "\n");
        return new FileText(text, note.strip(), List.of());
    }

    @Override
    protected void processTextPosition(TextPosition glyph) {
        Documents.requireLength(++characters);
        super.processTextPosition(glyph);
    }

    @Override
    protected void writeString(String text, List<TextPosition> glyphs) {
        List<TextPosition> word = new ArrayList<>();
        for (TextPosition glyph : glyphs) {
            boolean isSpace = glyph.getUnicode().replace('\u00a0', ' ').isBlank();
            if (isSpace
                    || (!word.isEmpty() && glyph.getXDirAdj() < word.getFirst().getXDirAdj())) {
                add(word);
            }
            if (!isSpace) {
                word.add(glyph);
            }
        }
        add(word);
    }

    /// Empties the list.
    private void add(List<TextPosition> glyphs) {
        if (glyphs.isEmpty()) {
            return;
        }
        TextPosition first = glyphs.getFirst();
        TextPosition last = glyphs.getLast();
        String text = glyphs.stream().map(PdfReader::letters).collect(Collectors.joining());
        // Fonts of type 3 have a scale of their own, so their size may be far off.
        float size = Math.clamp(Math.abs(last.getYScale()), 6, 40);
        words.add(new Word(
                text,
                first.getXDirAdj(),
                last.getXDirAdj() + last.getWidthDirAdj(),
                last.getYDirAdj(),
                size,
                String.valueOf(last.getFont().getName())));
        glyphs.clear();
    }

    private static String letters(TextPosition glyph) {
        String text = glyph.getUnicode();
        boolean isLigature = text.charAt(0) >= '\ufb00' && text.charAt(0) <= '\ufb06';
        return isLigature ? Normalizer.normalize(text, Normalizer.Form.NFKC) : text;
    }

    /// For a font that a file doesn't embed, PDFBox would scan the system's fonts, and write a cache into the home
    /// folder. Text needs no outlines, so its own fallback will do.
    static void useBundledFont() {
        String path = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
        try (InputStream in = Objects.requireNonNull(PDDocument.class.getResourceAsStream(path))) {
            FontMappers.set(new OneFont(new TTFParser().parse(new RandomAccessReadBuffer(in))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record OneFont(TrueTypeFont font) implements FontMapper {

        @Override
        public FontMapping<TrueTypeFont> getTrueTypeFont(String name, PDFontDescriptor descriptor) {
            return new FontMapping<>(font, true);
        }

        @Override
        public FontMapping<FontBoxFont> getFontBoxFont(String name, PDFontDescriptor descriptor) {
            return new FontMapping<>(font, true);
        }

        @Override
        public CIDFontMapping getCIDFont(String name, PDFontDescriptor descriptor, PDCIDSystemInfo system) {
            return new CIDFontMapping(null, font, true);
        }
    }
}
