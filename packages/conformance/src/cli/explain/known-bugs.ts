/** The bugs that each requirement is known to find. Written by `npm run spec`. */

export const knownBugs: Readonly<Record<string, string>> = {
  "CORE-001": "reads what it does not have from a cache that all its stores share",
  "CORE-002": "lists a resource of its own making while it is empty",
  "CORE-003": "rejects a second close",
  "CORE-004":
    "lists nothing once it is closed, rather than refusing; says that a retry helps after closed; keeps the bytes of a snapshot until the next write, and gives them when it is closed too",
  "CORE-005": "has no diagnostics once it is closed",
  "CORE-006": "answers the writes that wait when it closes, and drops them",
  "CORE-007": "closes nothing when its block is left",
  "CORE-008": "counts no resources in its diagnostics",
  "CORE-009": "takes verbs until close is done; serves reads while it closes",
  "CORE-010":
    "changes its claims while it is open; claims a shared store that nobody else writes to",
  "CORE-011":
    "denies watch, and has it; denies snapshots, and has them; claims snapshots, and has none; denies restore, and has it",
  "CORE-012": "claims one format, and takes them all; claims a format that it does not take",
  "CORE-013":
    "takes larger bodies than it claims; does not take bodies as large as it claims; says that a retry helps after too_large",
  "CORE-014":
    "claims any kind, and takes those that the suite writes most only; claims a list of kinds, and takes any; claims to take every other kind, and takes those that it lists only",
  "CORE-015":
    "denies preconditions, and has them; denies preconditions for one kind, and has them; has no conditional delete, says so, and deletes all the same",
  "CORE-016": "denies durability, and comes back with half of each manifest",
  "CORE-017": "claims an exclusive store that everybody can open",
  "CORE-018": "claims a shared store whose handles see their own writes only",
  "CORE-019": "drops the comments of YAML",
  "CORE-020": "watches only what its own handle writes, and claims that it sees the others'",
  "CORE-021":
    "keeps its files in a directory without a lock, and claims to be private; empties a directory that another handle has open",
  "CORE-022":
    "claims a cluster-scoped kind, and takes it in namespaces too; claims a kind that needs a namespace, and takes it without one",
  "CORE-023": "claims a default namespace, and keeps what has none apart",
  "CORE-024": "claims that a kind has certain names only, and takes any",
  "CORE-030":
    "folds the case of names; normalises names to composed characters; decodes names, so that a/b and a%2Fb are one; has no place for __proto__",
  "CORE-031": "reads the namespace _cluster as no namespace",
  "CORE-032": "folds the case of kinds",
  "CORE-033":
    "folds the case of names; normalises names to composed characters; takes every payload without a format for YAML",
  "CORE-034":
    "takes a traversal for a name in apply; changes what reads show before it finds that it must refuse",
  "CORE-035": "looks for a traversal in apply only",
  "CORE-036": "puts what has an empty or null namespace into default",
  "CORE-037": "keeps the kinds of all API groups in one place",
  "CORE-038":
    "calls a job by its label, whatever its id; takes the namespace of a nested block for the job's",
  "CORE-039":
    "takes a job's namespace that it cannot evaluate for none; takes a job's id that it cannot evaluate for none",
  "CORE-040":
    "calls every write of its created; leaves the namespace out of the answer where nothing changed",
  "CORE-041":
    "writes identical bytes again, with a new revision; takes an envelope in another spelling for the one that it was given last; decides by the payload alone what is unchanged, whatever the format",
  "CORE-042":
    "merges a manifest into the one that is there; writes a shorter body over a longer one without cutting it",
  "CORE-043": "makes revisions of the content",
  "CORE-044":
    "claims a precondition that it does not have; forgets the options of apply; writes over whatever is there once it was asked for a revision; ignores ifRevision for native bodies; takes an empty ifRevision for none; does not say which resource a conflict is about",
  "CORE-045": "replaces where it was to create",
  "CORE-046":
    "compares the bytes before it looks at ifRevision; answers unchanged instead of conflict when the bytes are there already",
  "CORE-047": "reads the caller's bytes a moment later, when they may have changed",
  "CORE-048": "hands out one body twice",
  "CORE-049": "takes JSON that it has not parsed to its end",
  "CORE-050": "gives a new revision to what a refused apply would have replaced",
  "CORE-051": "remembers what it has read, and shows it after a write too",
  "CORE-052": "lets writes of one resource overtake each other",
  "CORE-053":
    "checks a revision, and writes a moment later; tries a write again that was refused, without its precondition",
  "CORE-054":
    "remembers what it has read, and shows it after a write too; forgets the options of apply; writes over whatever is there once it was asked for a revision; announces a write before it checks the precondition; checks a revision, and writes a moment later; tries a write again that was refused, without its precondition; serves reads that lag behind the events",
  "CORE-055": "takes a snapshot whether or not the signal is aborted",
  "CORE-056":
    "leaves half of an apply that is aborted; says that an apply was given up, and writes it later; says that a delete was given up, and goes on with it; says that a delete was given up, and does it later",
  "CORE-057": "takes an empty payload for a missing one",
  "CORE-058": "keeps payloads as text",
  "CORE-060": "does not say which resource is missing",
  "CORE-061": "drops the comments of YAML",
  "CORE-062":
    "rounds numbers above 2^53 when it translates; loses the field __proto__ when it translates",
  "CORE-063":
    "returns the applied format where it cannot translate; returns a job in HCL as if it were in whatever was asked for; answers a get in the format that is there where the asked one cannot be had",
  "CORE-064": "leaves the format out of envelopes",
  "CORE-065": "keeps an applied envelope in its own spelling",
  "CORE-066": "recognises no payload without a format",
  "CORE-067": "takes every payload without a format for YAML",
  "CORE-068": "takes an envelope with more bytes behind it",
  "CORE-069": "ends every line of a job in its own way",
  "CORE-070":
    "takes a manifest in YAML without a namespace for one of default; lists only what is cluster-scoped when no namespace is given",
  "CORE-071": "takes the kind of a list for the beginning of one",
  "CORE-072":
    "orders lists by UTF-16 units; orders lists by namespace and name joined with a slash; sorts lists by UTF-16 units, as < does",
  "CORE-073": "gives the items of a list the cursor as their revision",
  "CORE-074": "lists a job in HCL as native where it cannot be translated",
  "CORE-075": "calls a namespace without resources not found",
  "CORE-076": "never takes a deleted resource off its count",
  "CORE-077": "names a kind whose last resource is deleted",
  "CORE-078": "claims selection, and passes on no label selector",
  "CORE-079": "takes the highest position among the resources for that of a list",
  "CORE-080": "has nothing against deleting what is not there",
  "CORE-081": "deletes a name in every namespace",
  "CORE-082":
    "forgets the options of delete; ignores ifRevision in deletes of what was applied as native",
  "CORE-083": "calls it a replacement when a deleted resource is created again",
  "CORE-090":
    "reads an argument before there is a promise to reject; takes a number as ifRevision for none",
  "CORE-091":
    "makes another class of the errors of delete; does not say what a failed delete has left, nor which backend it was; says that a retry helps after invalid_manifest; says that a retry helps after not_found",
  "CORE-092":
    "quotes a broken manifest in the error's message; keeps the whole manifest in the cause of an error; gives the error of JSON.parse as a cause, which quotes ten letters; quotes the manifest where it says that it is none, a Secret too",
  "CORE-093": "calls what it cannot read a format that it does not know",
  "CORE-100":
    "claims durability, and keeps nothing; trims what it stores, which shows when it is opened again; drops what is larger than a value of its system may be, and acknowledges it",
  "CORE-101":
    "stores names without their case; stores a/b and a%2Fb in one file; keeps a kind and namespace in one file, and writes it anew for two writes at once",
  "CORE-102":
    "acknowledges and announces a write before it is stored; stores what it acknowledged up to a tenth of a second later, or when it is closed",
  "CORE-103":
    "writes over what it stores in place, in two steps; writes over a file in place, so that a crash finds a part of it",
  "CORE-104":
    "counts its revisions from the beginning when it is opened again; counts revisions on from the highest one among its resources; loads version numbers as revisions, which begin at 1 again after a delete",
  "CORE-105":
    "renames a file that it has not synced; does not sync the directory that it has renamed a file in; does not sync the directory that it has removed a file from; syncs the directory before it renames, rather than after",
  "CORE-106":
    "joins a reference by slashes to the key that it stores it under; joins a reference by colons to the key that it stores it under; stores what has no namespace in the one called _cluster; cuts the encoded reference to 200 characters for the key that it stores it under",
  "CORE-110": "is not ready for a delete before anything else was called",
  "CORE-111": "has no count any more once it is closed; counts watches that close has ended",
  "CORE-112": "has its closed handle come back to life",
  "CORE-113":
    "ends the watches when another handle is refused; closes all handles of a store with one of them",
  "CORE-114": "serves reads from a store that has failed; asks for retries of what cannot succeed",
  "CORE-115": "calls itself open when it has failed; does not say why it has failed",
  "CORE-116": "comes back empty after a failure",
  "WATCH-001": "replays the present state in reverse order",
  "WATCH-002": "begins a watch of a namespace without resources with a reset",
  "WATCH-003": "announces an update as added",
  "WATCH-004":
    "delivers deleted without the body; delivers deleted with the body that the resource was created with; gives deleted events a revision of their own",
  "WATCH-005": "writes identical bytes again, with a new revision",
  "WATCH-006": "announces a write before it checks the precondition",
  "WATCH-007":
    "gives events in YAML, whatever the watch asks for; rounds numbers in what it watches as JSON",
  "WATCH-008":
    "watches a job in HCL as native where it cannot be translated; says of every event that it is in the format asked for",
  "WATCH-009":
    "delivers every namespace to a watch of one; takes the kind of a watch for the beginning of one",
  "WATCH-010": "leaves what is cluster-scoped out of a watch of every namespace",
  "WATCH-011":
    "registers a watch after its replay, so that there is a gap; replays after it has registered a watch, so that there are duplicates",
  "WATCH-012":
    "delivers modifications twice; delivers a modification before the one that came first",
  "WATCH-013":
    "gives an event to one of several watches; delivers live events to the first twenty watches only",
  "WATCH-014":
    "claims resume, and has it not; loses the first missed change when a watch is resumed; forgets the options of a watch, and its cursor with them; forgets the namespace of a watch that is resumed; answers a resumed watch as native",
  "WATCH-015":
    "delivers the cursor's own event again when a watch is resumed; sends no bookmark to a resumed watch that has missed nothing",
  "WATCH-016": "gives bookmarks the cursor of the store's beginning",
  "WATCH-017": "takes a cursor that it does not know for the present",
  "WATCH-018": "denies resume, and has it; resumes a watch although it says that it cannot",
  "WATCH-019":
    "drops what does not fit, and the reset with it; keeps 1,024 events for a slow reader, whatever bufferLimit says; has writers wait until every watch has read what they wrote",
  "WATCH-020":
    "counts one event too many as waiting; lets 1,000 events wait where nobody says how many",
  "WATCH-021":
    "counts the initial state as waiting, and resets; counts the replay towards bufferLimit, and begins with a reset",
  "WATCH-022":
    "delivers once more after a watch was closed; never ends the iteration of a closed watch",
  "WATCH-023":
    "watches although the signal is aborted already; ends only the last of the watches that share a signal",
  "WATCH-024": "fails watches when the backend closes",
  "WATCH-025": "gives watches an iterator that cannot be left",
  "WATCH-026":
    "never takes a watch off its count; counts no watch; still counts a watch that ended by its signal",
  "WATCH-027": "gives every watch the same bytes",
  "WATCH-028": "serves reads that lag behind the events",
  "WATCH-029": "delivers each reset twice",
  "WATCH-030": "announces a delete before the resource is gone from the disk",
  "WATCH-031": "takes cursors from before it was opened again for the present",
  "WATCH-032": "takes a bookmark's cursor when it is read, ahead of events that are waiting",
  "WATCH-033": "calls a re-creation a modification",
  "WATCH-034": "resumes a watch with the first 1,000 changes only",
  "WATCH-035": "gives replayed events the bookmark's cursor, as if the rest had come",
  "WATCH-036": "ends watches quietly when it fails",
  "WATCH-037": "leaves a watch no sooner than the next event comes",
  "WATCH-038":
    "ends a watch without a word after five minutes; loses the event that ends a minute of silence",
  "SNAP-001": "spells the snapshot of an empty store with indefinite length",
  "SNAP-002":
    "orders a snapshot by UTF-16 units; decodes every envelope and encodes it anew for a snapshot",
  "SNAP-003": "writes revisions into its snapshots",
  "SNAP-004": "leaves the first entry out of its snapshots; claims restore and does nothing",
  "SNAP-005": "merges what it restores into what is there",
  "SNAP-006": "restores entries in snapshot order only",
  "SNAP-007": "restores envelopes in its own spelling",
  "SNAP-008":
    "takes bytes that are no snapshot for an empty one; empties the store before it finds that it cannot restore",
  "SNAP-009": "leaves out bad entries and restores the rest",
  "SNAP-010": "names the first bad entry only",
  "SNAP-011":
    "claims a precondition that it does not have; makes revisions of the content; remembers what it has read, and shows it after a write too; forgets the options of apply; writes over whatever is there once it was asked for a revision; tries a write again that was refused, without its precondition; serves reads that lag behind the events; claims restore and does nothing",
  "SNAP-012": "gives everybody the same bytes of a snapshot",
  "SNAP-013": "leaves nothing to a process that ends during a restore",
  "SNAP-014":
    "keeps what it restores in memory only; removes in a restore only what was written since it was opened",
  "SNAP-015": "empties the store before it restores",
  "SNAP-016": "trims what it restores",
  "SNAP-017": "reads kind after kind for a snapshot, while writes go on",
  "SNAP-018": "restores entry by entry although it claims to be atomic",
  "SNAP-019": "takes an empty snapshot for nothing to do",
  "SNAP-020": "forgets the format of what it restores",
  "SNAP-021":
    "claims restore and does nothing; empties the store before it restores; restores entry by entry although it claims to be atomic; forgets the format of what it restores",
  "SNAP-022": "restores what is too large to be applied",
  "SNAP-023": "overflows its stack on nested bytes",
  "SNAP-024": "restores the first batch only; puts the first page only into a snapshot",
  "CONC-001": "shares a get that is under way with whoever asks for the same",
  "CONC-002": "reads from two replicas in turn",
  "CONC-003":
    "compares the body of a revision instead of the revision; remembers the reference of a large manifest by its length and first 4 KiB",
  "CONC-004":
    "checks the revision of a delete before its turn; reads and compares for a conditional delete, and then deletes whatever is there",
  "CONC-005": "carries out a delete long after it was aborted",
  "CONC-006": "shares a list that is under way with whoever asks for the same",
  "CONC-007": "lists one resource after another",
  "CONC-008": "shares a snapshot that is under way with whoever asks for one",
  "CONC-009": "reads the body of an event after its write",
  "CONC-010":
    "takes the cursor of a list after its items; asks for a list's cursor after its items: a write in between is in neither",
  "CONC-011":
    "answers an apply with an equal one that is under way, whatever came between them; goes on showing in get what was there before a write that was aborted and has landed",
  "CONC-012":
    "lists the first page only; replays the first page only; reads a snapshot in pages of 1,000, a turn apart; does not store the write at which it compacts its log of 1,024",
  "DUR-001": "acknowledges a write before it is stored while another one is under way",
  "DUR-002":
    "takes a file that says that it is writing for another process, even after a sudden end",
  "DUR-003": "stores what is larger than 64 KiB piece by piece",
  "DUR-004":
    "stores a write before it refuses it; deletes from its disk what it then refuses to delete; empties its disk for a restore before it has read all of the snapshot",
  "DUR-005": "carries out a restore that a sudden end had interrupted whenever it is opened again",
  "DUR-006":
    "counts each resource's revisions, and those of deleted ones in memory until it is closed; counts its revisions from the number that it has stored when it was last closed",
  "DUR-007": "takes cursors from before a sudden end for the present",
  "DUR-008":
    "stores a new resource piece by piece, and replaces whole; empties what it is about to remove; deletes what a resumable restore replaces before it writes it anew; cannot write while a file that an earlier write was ended in is there; writes a file in place if one of its name was removed before; empties its log at the end before it has written what is in it to its place",
  "DUR-009": "writes the file that says its version in place",
  "DUR-010":
    "forgets a restore that was decided before it has carried it out, when it is opened again",
  "DUR-011": "syncs a file after it has renamed it, and before it acknowledges",
  "DUR-012":
    "does not open a store in which one resource is damaged; refuses every write while one resource is damaged",
  "DUR-013": "says of a resource that it cannot read that there is none",
  "DUR-014":
    "does not say which resource it cannot read; leaves out of lists what it cannot read; leaves out of watches what it cannot read; leaves out of snapshots what it cannot read; passes over what it cannot read when it opens",
  "DUR-015": "refuses every list because of one damaged resource",
  "DUR-016": "does not count what it cannot read; counts what it cannot read among its resources",
  "DUR-017":
    "does not write over what it could not read, and says that it has; does not store again what it has the checksum of, though that is damaged; counts as damaged what was so when it was opened",
  "DUR-018": "creates where there is something that it cannot read",
  "DUR-019": "does not remove what it could not read, and says that it has",
  "DUR-020":
    "leaves what it could not read where it is when it restores; leaves what it could not read where a restored snapshot lacks it",
  "DUR-021": "takes what it may not read for missing",
  "DUR-022": "does not look at the checksums that it stores",
  "DUR-023": "opens a store whatever its version",
  "DUR-024":
    "acknowledges a write with the flush that was under way when it came; adds what an interrupted restore had staged to the next one; brings back at a compaction what a restore has removed; leaves out at a compaction what it cannot read; stays open after a delete has met the failure of its system",
  "EXT-001":
    "lists as before until it has written something itself; counts what it has created and deleted itself",
  "EXT-002":
    "has the same revision after others have replaced the body; counts the revisions of others from one on when they create a resource again",
  "EXT-003": "remembers its snapshot until it writes itself",
  "EXT-004":
    "does not tell watches what others have removed; tells watches of what others have replaced as if it were new",
  "EXT-005": "loses every tenth change of others; tells every tenth change of others twice",
  "EXT-006":
    "delivers what others write in any namespace; delivers what others write in other namespaces after the next change of the watch's own",
  "EXT-007":
    "leaves out the changes of others where a watch is resumed; leaves out what others have replaced and removed where a watch is resumed",
  "EXT-008":
    "compares the revision with what it knows, and not with what is there; deletes over a revision that it knows, whatever is there; creates over what others have created; takes a resource for unchanged that others have changed and changed back",
  "EXT-009":
    "says that it has created what others had created; calls unchanged what it has applied itself before",
  "EXT-010":
    "tells watches of others' changes after its own; lists a body that others wrote in place of the one that it has put over it",
  "EXT-011": "keeps what others have created when it restores",
  "EXT-012": "denies external writes and shows them",
  "EXT-013": "reads its position a turn after the entries that it loads",
  "EXT-014": "goes on from the newest position after a lost connection",
};
