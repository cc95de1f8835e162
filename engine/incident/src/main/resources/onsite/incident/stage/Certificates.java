package stage;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// Self-signed certificates for one key of the bank. The JDK has no public class that writes one,
/// so this encodes the few fields by hand (RFC 5280, section 4.1).
final class Certificates {
    private static final int SEQUENCE = 0x30;
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final byte[] VERSION_3 = hex("a003020102");
    private static final byte[] SERIAL_1 = hex("020101");
    private static final byte[] COMMON_NAME = hex("0603550403");

    /// The extension subjectAltName, with the address 127.0.0.1.
    private static final byte[] FOR_LOOPBACK = hex("a3133011300f0603551d110408300687047f000001");

    private static final DateTimeFormatter UTC_TIME =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private final KeyPair keys;

    Certificates() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        keys = generator.generateKeyPair();
    }

    /// In Base64.
    String until(Instant end) throws GeneralSecurityException {
        return Base64.getEncoder().encodeToString(encoded(end));
    }

    /// The bank itself has renewed its certificate in time.
    SSLContext serverContext() throws GeneralSecurityException, IOException {
        byte[] renewed = encoded(Instant.now().plus(Duration.ofDays(365)));
        var certificate =
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(renewed));
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "bank",
                keys.getPrivate(),
                new char[0],
                new java.security.cert.Certificate[] {certificate});
        var managers = KeyManagerFactory.getInstance("SunX509");
        managers.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), new TrustManager[0], null);
        return context;
    }

    private byte[] encoded(Instant end) throws GeneralSecurityException {
        byte[] name =
                der(
                        SEQUENCE,
                        der(0x31, der(SEQUENCE, COMMON_NAME, der(0x0c, ascii("bank.example")))));
        byte[] validity = der(SEQUENCE, time(end.minus(Duration.ofDays(366))), time(end));
        byte[] signed =
                der(
                        SEQUENCE,
                        VERSION_3,
                        SERIAL_1,
                        ECDSA_WITH_SHA256,
                        name,
                        validity,
                        name,
                        keys.getPublic().getEncoded(),
                        FOR_LOOPBACK);
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(signed);
        return der(SEQUENCE, signed, ECDSA_WITH_SHA256, der(0x03, new byte[1], signature.sign()));
    }

    private static byte[] time(Instant time) {
        return der(0x17, ascii(UTC_TIME.format(time)));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        var bytes = new ByteArrayOutputStream();
        bytes.write(tag);
        if (length > 0xff) {
            bytes.write(0x82);
            bytes.write(length >> 8);
        } else if (length > 0x7f) {
            bytes.write(0x81);
        }
        bytes.write(length);
        Stream.of(parts).forEach(bytes::writeBytes);
        return bytes.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
