package onsite.integration.rules;

import java.util.Optional;
import onsite.exercise.Slug;
import onsite.integration.scenario.RulesFactory;

/// The registry of every exercise's rules. A new exercise adds one line.
public final class IntegrationRules {
    private IntegrationRules() {}

    public static Optional<RulesFactory<?>> of(Slug slug) {
        return Optional.ofNullable(
                switch (slug.text()) {
                    case "night-billing" -> new RulesFactory<>(NightBilling::items, NightBilling::new);
                    case "mirror-contacts" -> new RulesFactory<>(MirrorContacts::items, MirrorContacts::new);
                    case "label-dataset" -> new RulesFactory<>(LabelDataset::items, LabelDataset::new);
                    case "reconcile-payouts" -> new RulesFactory<>(ReconcilePayouts::items, ReconcilePayouts::new);
                    case "upload-archive" -> new RulesFactory<>(UploadArchive::items, UploadArchive::new);
                    case "reprice-catalog" -> new RulesFactory<>(CatalogRepricing::items, CatalogRepricing::new);
                    case "refunds" -> new RulesFactory<>(Refunds::items, Refunds::new);
                    case "order-history" -> new RulesFactory<>(OrderHistory::items, OrderHistory::new);
                    default -> null;
                });
    }
}
