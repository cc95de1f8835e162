package onsite.app.platform.web;

import java.net.URI;
import java.util.Optional;

/// The group that shares this server.
///
/// @param address the public URL, without a path; empty if only this computer can reach it
public record GroupInfo(String name, Optional<URI> address) {
    public boolean usesHttps() {
        return address.filter(it -> it.getScheme().equals("https")).isPresent();
    }
}
