package onsite.systemdesign.imports;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// An element of an untrusted XML text. Reading one never loads a DTD, expands a declared entity, or opens an address.
record XmlNode(String name, Map<String, String> attributes, List<XmlNode> children, String text) {
    static final XmlNode MISSING = new XmlNode("", Map.of(), List.of(), "");

    private static final int ELEMENTS_MAX = 200_000;
    private static final int DEPTH_MAX = 50;

    XmlNode {
        attributes = Map.copyOf(attributes);
        children = List.copyOf(children);
    }

    /// The root element. Of an SVG image, it only reads the attributes.
    ///
    /// @throws IllegalArgumentException with a sentence if it's too large, or declares entities
    static XmlNode parse(String xml) throws XMLStreamException {
        if (xml.contains("<!ENTITY")) {
            throw declaresEntities();
        }
        if (xml.chars().filter(each -> each == '<').count() > ELEMENTS_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        XMLStreamReader reader = factory().createXMLStreamReader(new StringReader(xml));
        try {
            boolean hasDoctype = false;
            while (!reader.isStartElement()) {
                hasDoctype |= reader.next() == XMLStreamConstants.DTD;
            }
            // An SVG image names the standard's DTD, which is never loaded.
            if (hasDoctype && !reader.getLocalName().equals("svg")) {
                throw declaresEntities();
            }
            return reader.getLocalName().equals("svg")
                    ? new XmlNode("svg", attributes(reader), List.of(), "")
                    : element(reader);
        } finally {
            reader.close();
        }
    }

    private static IllegalArgumentException declaresEntities() {
        return new IllegalArgumentException(
                "This file declares XML entities or a DTD, which draw.io never does. Save it again in draw.io.");
    }

    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
        factory.setProperty("jdk.xml.maxElementDepth", DEPTH_MAX);
        // The JDK counts every `&lt;` against these, and HTML labels have thousands.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", DrawioFile.BYTES_MAX);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", DrawioFile.BYTES_MAX);
        return factory;
    }

    private static XmlNode element(XMLStreamReader reader) throws XMLStreamException {
        String name = reader.getLocalName();
        Map<String, String> attributes = attributes(reader);
        List<XmlNode> children = new ArrayList<>();
        var text = new StringBuilder();
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isStartElement()) {
                children.add(element(reader));
            } else if (reader.isCharacters()) {
                text.append(reader.getText());
            }
        }
        return new XmlNode(name, attributes, children, text.toString().strip());
    }

    private static Map<String, String> attributes(XMLStreamReader reader) {
        Map<String, String> attributes = new HashMap<>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
        }
        return attributes;
    }

    /// Empty if it's missing.
    String attribute(String key) {
        return attributes.getOrDefault(key, "");
    }

    /// Zero unless it's a finite number.
    double number(String key) {
        return numberIn(attribute(key)).orElse(0.0);
    }

    static Optional<Double> numberIn(String text) {
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Double.parseDouble(text)).filter(Double::isFinite);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    List<XmlNode> children(String wanted) {
        return children.stream().filter(child -> child.name.equals(wanted)).toList();
    }

    /// The first one of this name, or [#MISSING].
    XmlNode child(String wanted) {
        return children(wanted).stream().findFirst().orElse(MISSING);
    }
}
