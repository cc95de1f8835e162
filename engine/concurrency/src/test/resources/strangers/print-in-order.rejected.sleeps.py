import logging, random, time
log = logging.getLogger(__name__)
class Steps:
    def first(self, show):
        show()
    def second(self, show):
        time.sleep(0.1)
        log.info("second")
        show()
    def third(self, show):
        time.sleep(0.2 + random.random() / 100)
        show()
