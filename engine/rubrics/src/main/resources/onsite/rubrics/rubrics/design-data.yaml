# The same for every system. The notes come from each system's notes.yaml.
name: Tables and keys
deeper:
  - Which rows does the most common request touch?
  - Two requests change that at the same moment. What happens?
criteria:
  - id: record
    name: The main record
    needed: junior
    asks: Does the candidate describe a record that holds what the note lists? Any names and any notation are fine.
    probe: What's in one record?
  - id: key
    name: The key
    needed: junior
    asks: Does the candidate make what the note names a key or an index, so that the most common request needs no
      scan?
    probe: How does the most common request find its record?
  - id: store
    name: The database
    needed: senior
    asks: Does the candidate name a kind of database, and give a true reason for it that comes from this system's
      queries, size or need for consistency? "It scales" doesn't count.
    probe: Why that kind of database?
  - id: growth
    name: Growth
    needed: staff
    asks: Does the candidate say by which key the data is split across machines, and does the most common request
      know that key? Showing with numbers that one machine is enough also counts.
    probe: What happens when it no longer fits on one machine?
  - id: writes
    name: The busiest write
    asks: Does the candidate's model do what the note describes?
    probe: Which row is written most often?
  - id: lifetime
    name: Old data
    asks: Does the candidate's model do what the note describes?
    probe: When does a record go away?
