package onsite.app.platform.modelclient;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import onsite.app.platform.web.OutboundHttp;
import onsite.catalog.file.Sha256Builder;

/// The endpoint and credentials of the candidate's language model.
///
/// @param address the base URL, before `/chat/completions`
/// @param model its name on that server
/// @param key empty if the server needs none
/// @param remoteHost where Ollama says that it passes the requests on to; empty if it says nothing of the kind
public record LlmEndpoint(URI address, String model, String key, String remoteHost) {
    static final String OLLAMA_CLOUD = "ollama.com";

    private static final Pattern WORD = Pattern.compile("[!-~]+");
    private static final Pattern MASK = Pattern.compile("[*.]{3}\\w");

    /// This many characters of a key don't appear in a word by chance.
    private static final int KEY_PART = 6;

    /// As it was entered, before anybody has asked the server.
    public LlmEndpoint(URI address, String model, String key) {
        this(address, model, key, "");
    }

    LlmEndpoint withRemoteHost(String reported) {
        return new LlmEndpoint(address, model, key, reported);
    }

    /// Normalizes a pasted URL. Empty unless it's HTTP or HTTPS, without credentials or a query.
    public static Optional<URI> address(String typed) {
        try {
            var uri = new URI(typed.strip().replaceFirst("(?:/chat/completions)?/*$", ""));
            boolean plain = Set.of("http", "https").contains(String.valueOf(uri.getScheme()))
                    && OutboundHttp.isHttp(uri)
                    && OutboundHttp.credentials(uri).isEmpty()
                    && uri.getQuery() == null
                    && uri.getFragment() == null;
            return plain
                    ? Optional.of(uri).map(it -> it.getPath().isEmpty() ? it.resolve("/v1") : it)
                    : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /// Whether it can be sent in a header.
    public static boolean isKey(String typed) {
        return typed.matches("[!-~]*");
    }

    /// Hides the key, in case a server repeats it. Local servers accept placeholders such as `none` or `1234`, which
    /// replies use as ordinary words, so those stay.
    String redact(String text) {
        boolean placeholder = key.matches(".{0,7}|\\p{Alpha}{8,15}|\\d{8,15}");
        return placeholder ? text : text.replace(key, "…");
    }

    /// Hides every word of an error that shows the key or a part of it, such as `sk-ab***wxyz`.
    String redactError(String text) {
        return key.isEmpty() ? text : WORD.matcher(text).replaceAll(word -> showsKey(word.group()) ? "…" : "$0");
    }

    private boolean showsKey(String word) {
        if (key.length() < KEY_PART) {
            return word.matches("(?:.*\\W)?" + Pattern.quote(key) + "(?:\\W.*)?");
        }
        return MASK.matcher(word).find()
                || IntStream.rangeClosed(0, key.length() - KEY_PART)
                        .anyMatch(start -> word.contains(key.substring(start, start + KEY_PART)));
    }

    /// With its port, if it has one.
    public String host() {
        return address.getAuthority();
    }

    /// Whether requests stay on this computer, as far as Onsite can tell. Every privacy note and consent relies on it.
    public boolean isOnThisMachine() {
        return isLoopback() && !isPassedOn();
    }

    /// Whether the server hands the requests to another one.
    public boolean isPassedOn() {
        return !remoteHost.isEmpty() || isCloudModel();
    }

    /// Names such as `gpt-oss:120b-cloud` and `glm-4.6:cloud` count even if Ollama doesn't list the model.
    private boolean isCloudModel() {
        return remoteHost.isEmpty() ? model.strip().matches("(?i).*[-:]cloud") : remoteHost.equals(OLLAMA_CLOUD);
    }

    /// Who gets the requests, for privacy notes.
    public String recipient() {
        String behind = isCloudModel() ? "Ollama's cloud" : remoteHost;
        return isPassedOn() ? behind + " (through " + host() + ")" : host();
    }

    /// The address that a consent is for. Allowing a server doesn't allow the cloud behind it.
    public String consentAddress() {
        return address + (isCloudModel() ? "#cloud" : isPassedOn() ? "#" + remoteHost : "");
    }

    /// Stands for the [#consentAddress] in the database.
    public String serverDigest() {
        return new Sha256Builder().add(consentAddress()).hex();
    }

    /// Stands for the address and the model's name in the database.
    String modelDigest() {
        return new Sha256Builder().add(toString()).hex();
    }

    boolean isLoopback() {
        return OutboundHttp.host(address).matches("localhost|127(?:\\.\\d+){3}|\\[::1]");
    }

    /// Whether Onsite sends plain HTTP to another computer.
    public boolean lacksEncryption() {
        return !isLoopback() && !address.getScheme().equals("https");
    }

    /// Without the key, so that it can't end up in a log.
    @Override
    public String toString() {
        return model + " at " + address;
    }
}
