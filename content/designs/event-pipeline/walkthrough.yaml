# Practice for the debrief. The answers are shuffled.
questions:
  - id: confirm
    ask: When does a collector confirm an upload?
    right: Once the log has replicated it
    wrong:
      - say: Once it's in the collector's memory
        reply: The app deletes its copy, and a crash would lose yours.
      - say: Once the counts include it
        reply: Every consumer restart would then make uploads fail.
      - say: Once it's in an archive file
        reply: The app would wait for a file to fill up, and time out.
  - id: position
    ask: When does a consumer save its position in the log?
    right: In the same transaction as the counts
    wrong:
      - say: Just before it updates the counts
        reply: A crash in between skips those events.
      - say: Right after it updates the counts
        reply: Unless you also detect repeats, a crash in between counts them again.
      - say: Every few seconds, on a timer
        reply: The timer knows nothing about what has been counted.
  - id: backlog
    ask: Consumers can handle 110% of the traffic. After a one-minute stop, when have they caught up?
    right: After ten minutes
    wrong:
      - say: After about 55 seconds
        reply: That would be true if no new events arrived.
      - say: After another minute
        reply: For that, they'd need twice the capacity of the traffic.
      - say: After about six seconds
        reply: That's how much backlog they clear in each minute.
  - id: key
    ask: One app sends a third of the events. What's the partition key?
    right: The ID that the app gave the batch
    wrong:
      - say: The ID of the app that sent the batch
        reply: One consumer would get a third of all the work.
      - say: A random number for each upload
        reply: A resent batch would land on a consumer that hasn't seen the first copy.
      - say: The minute when it arrived
        reply: All current traffic would go to one partition.
  - id: late
    ask: A purchase from Monday arrives on Wednesday. Where is it counted?
    right: In Monday's minute, which changes
    wrong:
      - say: In Wednesday's, when we learned of it
        reply: Every outage would look like a dip followed by a sales spike.
      - say: Nowhere, since Monday's window has closed
        reply: We bill from these counts, and phones are often offline.
      - say: In both, so each day is complete
        reply: The week's total would include it twice.
  - id: archive
    ask: How do you store two years of raw events?
    right: In large columnar files, by time
    wrong:
      - say: In one object for each upload
        reply: A query for one day would open tens of millions of tiny files.
      - say: In a SQL table with an index on time
        reply: You'd pay database prices for data that's mostly scanned in bulk.
      - say: In the log, with a longer retention
        reply: A query about one field would have to read every event in full.
