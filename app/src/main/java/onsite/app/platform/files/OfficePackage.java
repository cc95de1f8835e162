package onsite.app.platform.files;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import onsite.app.platform.text.BadInputException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/// The XML parts of a DOCX or XLSX file. The libraries get only these, so they never see a macro, an embedded file, or
/// a document type, whose entities could name a file or an address.
final class OfficePackage {

    private static final int UNPACKED_BYTES_MAX = 50_000_000;

    /// An XML element, with its attributes by local name.
    record Element(String name, Map<String, String> attributes) {

        /// Empty if it's missing.
        String get(String attribute) {
            return attributes.getOrDefault(attribute, "");
        }
    }

    interface Visitor {
        void visit(Element element);
    }

    private final Map<String, byte[]> parts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final XMLInputFactory xml = XMLInputFactory.newDefaultFactory();

    OfficePackage(byte[] file, Converter.Format format) throws IOException, XMLStreamException {
        xml.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        xml.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        int left = UNPACKED_BYTES_MAX;
        try (ZipFile zip = ZipFile.builder().setByteArray(file).get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                if (!entry.getName().matches("(?i).*\\.(xml|rels)") || entry.getSize() == 0) {
                    continue;
                }
                try (InputStream in = zip.getInputStream(entry)) {
                    byte[] part = in.readNBytes(left + 1);
                    left -= part.length;
                    if (left < 0) {
                        throw new BadInputException(
                                "This file unpacks to more than 50 MB, which is the limit. " + format.advice);
                    }
                    refuseDocumentType(part, format);
                    parts.put(entry.getName(), part);
                }
            }
        }
    }

    private void refuseDocumentType(byte[] part, Converter.Format format) throws XMLStreamException {
        XMLStreamReader reader = xml.createXMLStreamReader(new ByteArrayInputStream(part));
        while (!reader.isStartElement()) {
            if (reader.next() == XMLStreamConstants.DTD) {
                throw new BadInputException(format.damaged());
            }
        }
    }

    boolean hasFolder(String folder) {
        return parts.keySet().stream().anyMatch(name -> name.startsWith(folder + "/"));
    }

    /// A new zip of the parts.
    InputStream repacked() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Map.Entry<String, byte[]> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue());
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    /// Visits the elements with these names, in order. A missing part has none.
    void visit(String part, Set<String> names, Visitor visitor) throws XMLStreamException {
        byte[] bytes = parts.get(part);
        if (bytes == null) {
            return;
        }
        XMLStreamReader reader = xml.createXMLStreamReader(new ByteArrayInputStream(bytes));
        while (reader.hasNext()) {
            if (reader.next() == XMLStreamConstants.START_ELEMENT && names.contains(reader.getLocalName())) {
                Map<String, String> attributes = new HashMap<>();
                for (int i = 0; i < reader.getAttributeCount(); i++) {
                    attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
                }
                visitor.visit(new Element(reader.getLocalName(), attributes));
            }
        }
    }

    List<Element> elements(String part, String... names) throws XMLStreamException {
        List<Element> elements = new ArrayList<>();
        visit(part, Set.of(names), elements::add);
        return elements;
    }

    /// What a part refers to, by id.
    Map<String, String> targets(String part) throws XMLStreamException {
        Map<String, String> targets = new HashMap<>();
        elements(part.replaceFirst("[^/]+$", "_rels/$0.rels"), "Relationship")
                .forEach(each -> targets.put(each.get("Id"), each.get("Target")));
        return targets;
    }
}
