package onsite.labs.rules;

import java.util.Optional;
import onsite.labs.rules.bookatrip.BookATripRules;
import onsite.labs.rules.delayedjobs.DelayedJobsRules;
import onsite.labs.rules.groupchat.GroupChatRules;
import onsite.labs.rules.growingcache.GrowingCacheRules;
import onsite.labs.rules.likecounter.LikeCounterRules;
import onsite.labs.rules.oldprice.OldPriceRules;
import onsite.labs.rules.onlyonewriter.OnlyOneWriterRules;
import onsite.labs.rules.raft.RaftRules;
import onsite.labs.rules.ratelimiter.RateLimiterRules;
import onsite.labs.rules.shiponce.ShipOnceRules;
import onsite.labs.rules.smallkafka.SmallKafkaRules;
import onsite.labs.rules.storage.BTreeRules;
import onsite.labs.rules.storage.LsmTreeRules;
import onsite.labs.rules.storage.PowerFailureRules;
import onsite.labs.rules.transactions.IsolationRules;
import onsite.labs.rules.twobanks.TwoBanksRules;
import onsite.labs.rules.uniqueids.UniqueIdsRules;
import onsite.labs.rules.whosalive.WhosAliveRules;
import onsite.labs.rules.writelater.WriteLaterRules;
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
                    case "whos-alive" -> new WhosAliveRules(stage);
                    case "growing-cache" -> new GrowingCacheRules(stage);
                    case "two-banks" -> new TwoBanksRules(stage);
                    case "book-a-trip" -> new BookATripRules(stage);
                    case "power-failure" -> new PowerFailureRules(stage);
                    case "lsm-tree" -> new LsmTreeRules(stage);
                    case "b-tree" -> new BTreeRules(stage);
                    case "raft" -> new RaftRules(stage);
                    case "unique-ids" -> new UniqueIdsRules(stage);
                    case "group-chat" -> new GroupChatRules(stage);
                    case "only-one-writer" -> new OnlyOneWriterRules(stage);
                    case "transactions" -> new IsolationRules(stage);
                    case "shared-rate-limiter" -> new RateLimiterRules(stage);
                    case "old-price" -> new OldPriceRules(stage);
                    case "write-later" -> new WriteLaterRules(stage);
                    case "ship-once" -> new ShipOnceRules(stage);
                    case "delayed-jobs" -> new DelayedJobsRules(stage);
                    case "small-kafka" -> new SmallKafkaRules(stage);
                    default -> null;
                });
    }
}
