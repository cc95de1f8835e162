class HitCounter {
public:
    void hit(int timestamp) {
        expire(timestamp); // bounds the memory even if nobody calls getHits
        if (buckets.empty() || buckets.back().timestamp != timestamp) {
            buckets.push({timestamp, 0});
        }
        buckets.back().hits++;
        total++;
    }

    int getHits(int timestamp) {
        expire(timestamp);
        return total;
    }

private:
    static constexpr int WINDOW_SECONDS = 300;

    struct Bucket {
        int timestamp;
        int hits;
    };

    queue<Bucket> buckets;
    int total = 0;

    void expire(int now) {
        while (!buckets.empty() && now - buckets.front().timestamp >= WINDOW_SECONDS) {
            total -= buckets.front().hits;
            buckets.pop();
        }
    }
};
