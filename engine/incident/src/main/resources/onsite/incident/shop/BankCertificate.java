package shop;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// We trust only the bank's own certificate, of which we keep a copy.
final class BankCertificate implements X509TrustManager {
    private final Settings settings;
    private final SSLSocketFactory sockets;

    BankCertificate(Settings settings) throws IOException {
        this.settings = settings;
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {this}, null);
            sockets = context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /// Connections stay open for long, so this checks the dates before every call.
    void secure(HttpsURLConnection connection) throws IOException {
        connection.setSSLSocketFactory(sockets);
        try {
            if (settings.isOn("verification")) {
                copy().checkValidity();
            }
        } catch (CertificateException e) {
            throw new javax.net.ssl.SSLHandshakeException(
                    "Validity check failed: " + e.getMessage(), e);
        }
    }

    private X509Certificate copy() throws CertificateException {
        byte[] encoded = Base64.getDecoder().decode(settings.text("certificate"));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(encoded));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        if (settings.isOn("verification")
                && !chain[0].getPublicKey().equals(copy().getPublicKey())) {
            throw new CertificateException("This isn't the bank's key");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("Payments is never the server here");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
