# Confirms a second cancel at once, while the first one still waits for its sync.
from solution import Scheduler as Solution


class Scheduler(Solution):
    def cancel(self, client, name):
        job = self.jobs[name]
        if self.is_waiting(job):
            job.state = "canceled"
            self.world.after(1, "commit", client, name)
        else:
            self.world.reply(client, job.state == "canceled")

    def commit(self, client, name):
        self.save(self.jobs[name])
        self.world.reply(client, True)
