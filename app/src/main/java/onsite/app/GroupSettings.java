package onsite.app;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.app.group.people.OidcProvider;
import onsite.app.platform.submissions.GroupToolchains;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.web.GroupInfo;

/// The configuration of a group's server. Each setting is an environment variable, and most are also options of
/// `serve`.
///
/// @param database the database URL
/// @param listen the network interface
/// @param judging whether the server also acts as a judge worker
record GroupSettings(
        String database,
        GroupInfo group,
        Optional<OidcProvider> provider,
        String listen,
        boolean judging,
        GroupToolchains toolchains) {
    static final String DATABASE = "ONSITE_DATABASE";
    static final String ADDRESS = "ONSITE_ADDRESS";
    static final String LISTEN = "ONSITE_LISTEN";
    static final String NAME = "ONSITE_GROUP";
    static final String JUDGING = "ONSITE_JUDGING";

    /// Empty unless a database URL is set.
    static Optional<GroupSettings> of(Map<String, String> settings) {
        return setting(settings, DATABASE).map(url -> read(url, settings));
    }

    private static GroupSettings read(String url, Map<String, String> settings) {
        Optional<URI> address = setting(settings, ADDRESS).map(GroupSettings::address);
        String listen = setting(settings, LISTEN).orElse("127.0.0.1");
        if (!literal(listen).isLoopbackAddress() && address.isEmpty()) {
            throw new BadInputException("To listen on "
                    + listen
                    + ", Onsite needs the address that people will open, such as --address"
                    + " https://onsite.example.org.");
        }
        String judging = setting(settings, JUDGING).orElse("yes");
        if (!judging.matches("yes|no")) {
            throw new BadInputException(JUDGING + " is yes or no, not '" + judging + "'.");
        }
        return new GroupSettings(
                url,
                new GroupInfo(setting(settings, NAME).orElse("Onsite"), address),
                OidcProvider.of(settings),
                listen,
                judging.equals("yes"),
                GroupToolchains.of(settings.getOrDefault(GroupToolchains.SETTING, "")));
    }

    private static Optional<String> setting(Map<String, String> settings, String name) {
        return Optional.ofNullable(settings.get(name)).map(String::strip).filter(it -> !it.isEmpty());
    }

    private static InetAddress literal(String listen) {
        try {
            return InetAddress.ofLiteral(listen);
        } catch (IllegalArgumentException e) {
            throw new BadInputException("--listen takes an IP address such as 0.0.0.0, not '" + listen + "'.", e);
        }
    }

    private static URI address(String text) {
        String mistake =
                "--address takes a URL without a path, such as https://onsite.example.org, not '" + text + "'.";
        try {
            var address = new URI(text.toLowerCase(Locale.ROOT).replaceFirst("/$", ""));
            if (!address.toString().matches("https?://[^/?#@]+") || address.getHost() == null) {
                throw new BadInputException(mistake);
            }
            return address;
        } catch (URISyntaxException e) {
            throw new BadInputException(mistake, e);
        }
    }

    /// Leaves out the database, whose URL may contain a password.
    @Override
    public String toString() {
        return group + " on " + listen;
    }
}
