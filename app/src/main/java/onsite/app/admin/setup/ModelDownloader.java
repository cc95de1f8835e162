package onsite.app.admin.setup;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.web.OutboundHttp;
import onsite.localmodels.models.ModelException;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.models.PretrainedModel;

/// Downloads model files from Hugging Face or a mirror. Requests contain nothing about the candidate.
///
/// @param address without a trailing slash; its `user:password@` goes to that origin alone
public record ModelDownloader(String address) implements ModelStore.Source {
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int REDIRECTS_MAX = 10;

    /// Hugging Face, unless `HF_ENDPOINT` names a mirror.
    public static ModelDownloader of(Map<String, String> environment) {
        String named = environment.getOrDefault("HF_ENDPOINT", "").strip();
        return new ModelDownloader(named.isEmpty() ? "https://huggingface.co" : named.replaceFirst("/+$", ""));
    }

    /// The address for display, without its scheme or credentials.
    public String name() {
        return address.replaceFirst("^\\w+://(?:[^/]*@)?", "");
    }

    @Override
    public InputStream open(PretrainedModel model, PretrainedModel.File file) throws ModelException {
        URI first = url(file);
        URI next = first;
        try {
            for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
                HttpURLConnection connection = request(next, first);
                int status = connection.getResponseCode();
                if (status == HttpURLConnection.HTTP_OK) {
                    return connection.getInputStream();
                }
                String location = connection.getHeaderField("Location");
                connection.disconnect();
                if (status == HttpURLConnection.HTTP_PROXY_AUTH) {
                    throw new IOException("the proxy wants a password");
                }
                if (!REDIRECTS.contains(status) || location == null) {
                    throw new ModelException("%s returned status %d for %s/%s."
                            .formatted(name(), status, file.repository(), file.path()));
                }
                next = follow(next, location);
            }
        } catch (IOException e) {
            String host = OutboundHttp.isSameOrigin(next, first) ? name() : OutboundHttp.host(next);
            throw new ModelException(
                    OutboundHttp.explainFailure(next, e)
                            .orElse("Onsite can't reach " + host + ", so check your connection or use a folder."),
                    e);
        }
        throw new ModelException(name() + " keeps redirecting, so use another mirror or a folder.");
    }

    private URI url(PretrainedModel.File file) throws ModelException {
        return parse(address + "/" + file.repository() + "/resolve/" + file.revision() + "/" + file.path())
                .filter(OutboundHttp::isHttp)
                .orElseThrow(
                        () -> new ModelException("HF_ENDPOINT must be a URL that starts with https:// or http://."));
    }

    private static HttpURLConnection request(URI url, URI first) throws IOException {
        HttpURLConnection connection = OutboundHttp.open(url, SILENCE_MAX);
        if (OutboundHttp.isSameOrigin(url, first)) {
            OutboundHttp.credentials(first)
                    .map(pair -> Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)))
                    .ifPresent(encoded -> connection.setRequestProperty("Authorization", "Basic " + encoded));
        }
        return connection;
    }

    /// Any HTTP or HTTPS address will do, because [ModelStore] checks each file's hash.
    private URI follow(URI from, String location) throws ModelException {
        return parse(location)
                .map(from::resolve)
                .filter(OutboundHttp::isHttp)
                .orElseThrow(() -> new ModelException(
                        name() + " redirects to an invalid address, so use another mirror or a folder."));
    }

    private static Optional<URI> parse(String url) {
        try {
            return Optional.of(new URI(url));
        } catch (URISyntaxException e) {
            return Optional.empty(); // its message would show the password
        }
    }
}
