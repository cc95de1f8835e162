import random, threading, logging
logging.basicConfig(level=logging.INFO)
class HitCounter:
    def __init__(self):
        self.locks = [threading.Lock() for _ in range(3)]
        self.counts = [0] * 3
    def hit(self):
        i = random.randrange(3)
        with self.locks[i]:
            self.counts[i] += 1
            logging.info("hit %d", i)
    def total(self):
        return sum(self.counts)
