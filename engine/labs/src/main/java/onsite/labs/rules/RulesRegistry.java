package onsite.labs.rules;

import java.util.Optional;
import onsite.labs.rules.bookatrip.TripSagaRules;
import onsite.labs.rules.delayedjobs.DelayedJobsRules;
import onsite.labs.rules.groupchat.GroupChatRules;
import onsite.labs.rules.growingcache.CacheRebalancingRules;
import onsite.labs.rules.likecounter.LikeCounterRules;
import onsite.labs.rules.oldprice.CacheInvalidationRules;
import onsite.labs.rules.onlyonewriter.LeaseRules;
import onsite.labs.rules.raft.RaftRules;
import onsite.labs.rules.ratelimiter.RateLimiterRules;
import onsite.labs.rules.shiponce.ExactlyOnceShippingRules;
import onsite.labs.rules.smallkafka.SmallKafkaRules;
import onsite.labs.rules.storage.BTreeRules;
import onsite.labs.rules.storage.LsmTreeRules;
import onsite.labs.rules.storage.PowerFailureRules;
import onsite.labs.rules.transactions.IsolationRules;
import onsite.labs.rules.twobanks.BankTransferRules;
import onsite.labs.rules.uniqueids.UniqueIdsRules;
import onsite.labs.rules.whosalive.FailureDetectorRules;
import onsite.labs.rules.writelater.WriteBehindRules;
import onsite.labs.world.LabRules;

/// Looks up the rules of a lab's stage.
public final class RulesRegistry {
    private RulesRegistry() {}

    /// @param lab the name of its folder
    /// @param stage from 1
    public static Optional<LabRules> of(String lab, int stage) {
        return Optional.ofNullable(
                switch (lab) {
                    case "like-counter" -> new LikeCounterRules(stage);
                    case "whos-alive" -> new FailureDetectorRules(stage);
                    case "growing-cache" -> new CacheRebalancingRules(stage);
                    case "two-banks" -> new BankTransferRules(stage);
                    case "book-a-trip" -> new TripSagaRules(stage);
                    case "power-failure" -> new PowerFailureRules(stage);
                    case "lsm-tree" -> new LsmTreeRules(stage);
                    case "b-tree" -> new BTreeRules(stage);
                    case "raft" -> new RaftRules(stage);
                    case "unique-ids" -> new UniqueIdsRules(stage);
                    case "group-chat" -> new GroupChatRules(stage);
                    case "only-one-writer" -> new LeaseRules(stage);
                    case "transactions" -> new IsolationRules(stage);
                    case "shared-rate-limiter" -> new RateLimiterRules(stage);
                    case "old-price" -> new CacheInvalidationRules(stage);
                    case "write-later" -> new WriteBehindRules(stage);
                    case "ship-once" -> new ExactlyOnceShippingRules(stage);
                    case "delayed-jobs" -> new DelayedJobsRules(stage);
                    case "small-kafka" -> new SmallKafkaRules(stage);
                    default -> null;
                });
    }
}
