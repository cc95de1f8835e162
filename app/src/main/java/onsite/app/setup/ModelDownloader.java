package onsite.app.setup;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Map;
import onsite.listening.models.ModelException;
import onsite.listening.models.ModelStore;
import onsite.listening.models.PretrainedModel;

/// Downloads model files from Hugging Face or a mirror. Requests contain nothing about the candidate.
///
/// @param address without a trailing slash
public record ModelDownloader(String address) implements ModelStore.Source {
    private static final int SILENCE_MILLIS_MAX = 60_000;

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
        String path = file.repository() + "/resolve/" + file.revision() + "/" + file.path();
        try {
            // Unlike HttpClient, this notices a download that stalls halfway.
            if (!(URI.create(address + "/" + path).toURL().openConnection() instanceof HttpURLConnection connection)) {
                throw new IllegalArgumentException("not HTTP");
            }
            connection.setConnectTimeout(SILENCE_MILLIS_MAX);
            connection.setReadTimeout(SILENCE_MILLIS_MAX);
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                connection.disconnect();
                throw new ModelException(
                        "%s returned status %d for %s/%s.".formatted(name(), status, file.repository(), file.path()));
            }
            return connection.getInputStream();
        } catch (IllegalArgumentException e) {
            throw new ModelException("HF_ENDPOINT must start with https:// or http://.", e);
        } catch (IOException e) {
            throw new ModelException("Onsite can't reach " + name() + ", so check your connection or use a folder.", e);
        }
    }
}
