-- SPDX-License-Identifier: MIT
--
-- Wireshark dissector for the messages of neural-consensus: Raft, Tendermint, users' protocols, clients,
-- heartbeats and SWIM. doc/design/wire-formats.md leads to their bytes, doc/how-to/captures.md shows how to use this file:
--
--     tshark -X lua_script:neural-consensus.lua -r server-1-0.pcap
--
-- If root starts Wireshark 4.4, it ignores -X and a copy in the home folder, but loads the plugin of the
-- Debian package. To allow -X, add run_user_scripts_when_superuser = true to the global init.lua.
--
-- The file has four parts:
--   1. an engine that reads formats,
--   2. the fields, with the names that filters use,
--   3. the formats: lists of fields, and what a line of the packet list says of each message,
--   4. the way from a packet to its messages, and from a request to its answer.

local MAX_FRAME = 1024 * 1024 -- bytes of a message over TCP
local PART_BYTES = 61440 -- bytes of a Tendermint block in one message
local MAX_BLOCK = 4 * 1024 * 1024

local isNew, consensus = pcall(Proto, "consensus", "neural-consensus")
if not isNew then
    return -- this file is installed, and named by an option, too
end

-- The first part of a filter name is the protocol that owns the field.
local protocols = {
    consensus = consensus,
    raft = Proto("raft", "Raft"),
    tendermint = Proto("tendermint", "Tendermint"),
    plugin = Proto("plugin", "User's protocol in neural-consensus"),
    client = Proto("client", "Client of neural-consensus"),
    command = Proto("command", "Command for the key-value store"),
    heartbeat = Proto("heartbeat", "Heartbeat"),
    swim = Proto("swim", "SWIM"),
}

local state -- what the dissector has learned from the capture, see part 4

local MALFORMED = ProtoExpert.new("consensus.malformed", "Malformed message",
                                  expert.group.MALFORMED, expert.severity.ERROR)
local CUT = ProtoExpert.new("consensus.cut", "The capture has only the beginning of the message",
                            expert.group.UNDECODED, expert.severity.NOTE)
local FELL = ProtoExpert.new("heartbeat.fell", "Commit index or height fell: the sender restarted, or it lies",
                             expert.group.SEQUENCE, expert.severity.WARN)
consensus.experts = {MALFORMED, CUT}
protocols.heartbeat.experts = {FELL}

---------------------------------------------------------------------------------------------------
-- 1. The engine
--
-- A format is a list of steps. A step is a function step(r, tree, m) that reads the next bytes with
-- the reader `r`, shows them in `tree`, and stores them in the message `m`. The value of the field
-- "raft.entry.term" is m.entry_term.
--
-- A reader has the bytes twice: as `tvb` for Wireshark and as the Lua string `raw`, which is much
-- faster to read. `at` is the next byte (from 0), `stop` the end. A step that finds a malformed message
-- throws the reader as an error, after it has stored the first problem as `problem`.

local byte = string.byte

-- Numbers in network byte order. Those of 8 bytes are exact below 2^53, but Wireshark itself always shows
-- and compares the exact number.
local function number8(raw, at)
    return byte(raw, at + 1)
end

local function number16(raw, at)
    local a, b = byte(raw, at + 1, at + 2)
    return a * 256 + b
end

local function number32(raw, at)
    local a, b, c, d = byte(raw, at + 1, at + 4)
    return ((a * 256 + b) * 256 + c) * 256 + d
end

local function number64(raw, at)
    return number32(raw, at) * 4294967296.0 + number32(raw, at + 4)
end

local function signed(get, bits)
    return function(raw, at)
        local value = get(raw, at)
        return value < 2 ^ (bits - 1) and value or value - 2 ^ bits
    end
end

local function bytes8(raw, at)
    return raw:sub(at + 1, at + 8)
end

local function fail(r, problem)
    r.problem = r.problem or problem
    error(r, 0)
end

-- Returns whether a step could read its part of the message.
local function try(step, r, ...)
    local is_done, problem = pcall(step, r, ...)
    if not is_done and problem ~= r then
        error(problem, 0) -- a bug in this file
    end
    return is_done
end

-- Moves the reader on. Returns where the bytes begin.
local function take(r, size, label)
    local at = r.at
    if at + size > r.stop then
        r.has_ended = true
        fail(r, "ends within: " .. label)
    end
    r.at = at + size
    return at
end

-- Shows a field if a window, a column or a filter asks for it. All others would only cost time.
local function show(r, tree, proto_field, at, size, value)
    if not (r.is_visible or tree:referenced(proto_field)) then
        return nil
    elseif value == nil then
        return tree:add(proto_field, r.tvb(at, size))
    end
    return tree:add(proto_field, r.tvb(at, size), value)
end

local function read(steps, r, tree, m)
    for i = 1, #steps do
        steps[i](r, tree, m)
    end
end

local fill -- puts values into a text, see part 3

-- Reads steps into a subtree with a title, which can contain the read values.
local function branch(steps, r, tree, m, title)
    if r.is_visible and r.at < r.stop then
        local begin = r.at
        local subtree = tree:add(r.tvb(begin, r.stop - begin), title:find("{") and "Incomplete" or title)
        read(steps, r, subtree, m)
        subtree:set_len(r.at - begin)
        subtree:set_text(fill(title, m))
    else
        read(steps, r, tree, m)
    end
end

local function key_of(name) -- "raft.entry.term" -> "entry_term"
    return (name:gsub("^%a+%.", ""):gsub("%.", "_"))
end

-- Kinds of fields. Each takes a row of the tables in part 2, and returns the field as Wireshark knows it
-- and the step that reads it.
local KINDS = {}

local function add_plain_kind(kind, size, constructor, base, get)
    KINDS[kind] = function(row, name, key, label)
        local names, least, most = row.names, row.least, row.most
        local has_limits = names or least or most
        local proto_field = constructor(name, label, base, names)
        return proto_field, function(r, tree, m)
            local at = take(r, size, label)
            local value = get(r.raw, at)
            m[key] = value
            show(r, tree, proto_field, at, size)
            if has_limits and (names and not names[value] or value < (least or 0)
                               or value > (most or math.huge)) then
                fail(r, ("%s is %.0f"):format(label, value))
            end
        end
    end
end

add_plain_kind("u8", 1, ProtoField.uint8, base.DEC, number8)
add_plain_kind("u16", 2, ProtoField.uint16, base.DEC, number16)
add_plain_kind("u32", 4, ProtoField.uint32, base.DEC, number32)
add_plain_kind("u64", 8, ProtoField.uint64, base.DEC, number64)
add_plain_kind("i8", 1, ProtoField.int8, base.DEC, signed(number8, 8))
add_plain_kind("i16", 2, ProtoField.int16, base.DEC, signed(number16, 16))
add_plain_kind("i32", 4, ProtoField.int32, base.DEC, signed(number32, 32))
add_plain_kind("i64", 8, ProtoField.int64, base.DEC, signed(number64, 64))
add_plain_kind("hash", 8, ProtoField.uint64, base.HEX, bytes8) -- also for signatures

-- As many bytes as the field `row.length` says. Without it, all that are left.
for kind, constructor in pairs {text = ProtoField.string, bytes = ProtoField.bytes} do
    KINDS[kind] = function(row, name, key, label)
        local length = row.length and key_of(row.length)
        local proto_field = constructor(name, label)
        return proto_field, function(r, tree, m)
            local size = length and m[length] or r.stop - r.at
            local at = take(r, size, label)
            m[key] = r.raw:sub(at + 1, at + size)
            if size > 0 then
                show(r, tree, proto_field, at, size)
            end
        end
    end
end

-- One bit of a byte that the step flags{...} reads.
function KINDS.flag(row, name, key, label)
    local proto_field = ProtoField.bool(name, label, 8, nil, row.mask)
    return proto_field, {proto_field = proto_field, key = key, mask = row.mask}
end

-- Several bits of such a byte, as a number. `mask` is the lowest of them, and `width` their count.
function KINDS.bits(row, name, key, label)
    local values = math.floor(2 ^ row.width)
    local proto_field = ProtoField.uint8(name, label, base.DEC, row.names, (values - 1) * row.mask)
    return proto_field, {proto_field = proto_field, key = key, mask = row.mask, values = values,
                         names = row.names, label = label}
end

-- A number that is not in the bytes of the message, or in other words there.
function KINDS.derived(row, name, key, label)
    local proto_field = ProtoField.uint64(name, label, base.DEC)
    if row.names then
        proto_field = ProtoField.uint32(name, label, base.DEC, row.names)
    end
    return proto_field, function(r, tree, m)
        if m[key] and (r.is_visible or tree:referenced(proto_field)) then
            tree:add(proto_field, row.names and m[key] or UInt64.new(m[key])):set_generated()
        end
    end
end

-- Of a link between two packets, which part 4 shows.
function KINDS.frame(row, name, _, label)
    return ProtoField.framenum(name, label, base.NONE, row.type)
end

function KINDS.duration(_, name, _, label)
    return ProtoField.relative_time(name, label)
end

-- A time or rate in one byte: 16 log2(1 + x / unit).
function KINDS.log_code(row, name, key, label)
    local proto_field = ProtoField.double(name, label .. " (" .. row.unit .. ")")
    return proto_field, function(r, tree, m)
        local at = take(r, 1, label)
        local code = byte(r.raw, at + 1)
        if code == 255 then
            return -- the sender does not know it
        end
        local value = row.step * (2 ^ (code / 16) - 1)
        m[key] = value
        local item = show(r, tree, proto_field, at, 1, value)
        if item and r.is_visible then
            local number = (value < 100 and "%.3g" or "%.0f"):format(value)
            item:set_text(("%s: %s%s %s"):format(label, code == 254 and "at least " or "", number, row.unit))
        end
    end
end

-- A set with a bit for each member. The field occurs once for each member, so that a filter finds
-- all sets that contain it. `row.word` is the number of bytes whose lowest bit comes first.
function KINDS.set(row, name, key, label)
    local word, first = row.word, row.first or 1
    local length = row.length and key_of(row.length)
    local proto_field = ProtoField.uint32(name, label, base.DEC)
    return proto_field, function(r, tree, m)
        local size = length and m[length] or 32
        local at = take(r, size, label)
        local members = {}
        for i = 0, size - 1 do
            local bits = byte(r.raw, at + i - i % word + word - i % word)
            for bit = 0, bits > 0 and 7 or -1 do
                if math.floor(bits / 2 ^ bit) % 2 == 1 then
                    members[#members + 1] = string.format("%d", first + 8 * i + bit)
                end
            end
        end
        m[key] = members
        for _, member in ipairs(members) do
            show(r, tree, proto_field, at, size, tonumber(member))
        end
    end
end

local fields = {} -- step of each field, by its filter name
local proto_fields = {} -- the fields as Wireshark knows them, by the same names
local owned = {} -- lists of these, by protocol

-- Each row: filter name, kind, what Wireshark shows, and options of the kind.
local function declare(rows)
    for _, row in ipairs(rows) do
        local name = row[1]
        local owner = protocols[name:match("^%a+")]
        local proto_field, step = KINDS[row[2]](row, name, key_of(name), row[3])
        owned[owner] = owned[owner] or {}
        table.insert(owned[owner], proto_field)
        proto_fields[name] = proto_field
        fields[name] = step
    end
end

-- Formats name fields by their filter names. Everything else in them is one of the steps below.
local function format(steps)
    for i, step in ipairs(steps) do
        if type(step) == "string" then
            steps[i] = assert(fields[step], "no such field: " .. step)
        end
    end
    return steps
end

-- A byte with the given flags. No other bits may be set.
local function flags(names)
    local known = format(names)
    return function(r, tree, m)
        local at = take(r, 1, "flags")
        local value = byte(r.raw, at + 1)
        local undefined = value
        for _, flag in ipairs(known) do
            local bits = math.floor(value / flag.mask) % (flag.values or 2)
            m[flag.key] = flag.values and bits or bits == 1
            undefined = undefined - bits * flag.mask
            show(r, tree, flag.proto_field, at, 1)
            if flag.names and not flag.names[bits] then
                fail(r, ("%s is %.0f"):format(flag.label, bits))
            end
        end
        if undefined ~= 0 then
            fail(r, ("undefined flags in 0x%02x"):format(value))
        end
    end
end

-- One of several formats, by the value of a field.
local function choose(name, cases)
    local key = key_of(name)
    for _, steps in pairs(cases) do
        format(steps)
    end
    return function(r, tree, m)
        local steps = cases[m[key]]
        if steps then
            read(steps, r, tree, m)
        end
    end
end

local function when(condition, steps)
    format(steps)
    return function(r, tree, m)
        if condition(m, r) then
            read(steps, r, tree, m)
        end
    end
end

-- Steps that leave no bytes.
local function read_all(r, steps, tree, m)
    read(steps, r, tree, m)
    if r.at < r.stop then
        fail(r, ("%d surplus bytes"):format(r.stop - r.at))
    end
end

-- A part with its own length. It must fill this length exactly. With `lenient`, what follows it is
-- read even if the part makes no sense.
local function within(length, steps, lenient)
    local key = key_of(length)
    format(steps)
    return function(r, tree, m)
        local stop = r.stop
        local at = take(r, m[key], "content")
        r.at, r.stop = at, at + m[key]
        if not lenient then
            read_all(r, steps, tree, m)
        else
            try(read_all, r, steps, tree, m)
        end
        r.at, r.stop = at + m[key], stop
    end
end

-- Several items of one format. `items` has these keys:
--   count  how many there are: a filter name or a function; without it, the items fill the rest
--   title  of each item's subtree; without it, items have no subtrees
--   as     m[items.as] lists the items; each has its own values, its number, and the message
local function list(items, steps)
    local count = items.count
    local key = type(count) == "string" and key_of(count)
    format(steps)
    return function(r, tree, m)
        local size = key and m[key] or count and count(m) or math.huge
        local all = {}
        m[items.as] = all
        while #all < size and (count or r.at < r.stop) do
            if r.at >= r.stop then
                take(r, 1, items.as)
            end
            local item = {number = #all + 1, all = all, message = m}
            if items.title then
                branch(steps, r, tree, item, items.title)
            else
                read(steps, r, tree, item)
            end
            all[#all + 1] = item
        end
    end
end

local function group(title, steps)
    format(steps)
    return function(r, tree, m)
        branch(steps, r, tree, m, title)
    end
end

-- Values that follow from others.
local function derive(compute, names)
    format(names)
    return function(r, tree, m)
        compute(m)
        read(names, r, tree, m)
    end
end

-- A rule that several fields have to keep: `find` returns what is wrong, if anything.
local function rule(find)
    return function(r, _, m)
        local problem = find(m, r)
        if problem then
            fail(r, problem)
        end
    end
end

---------------------------------------------------------------------------------------------------
-- 2. Fields
--
-- Fields with the same meaning have the same name in all messages. So `consensus.from == 3` finds
-- everything that server 3 sent, and `command.key == "k2"` finds a command in the client's request
-- and in the log entries with which Raft replicates it.

local RAFT_TYPES = {
    [0] = "RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply", "InstallSnapshot",
    "InstallSnapshotReply", "TimeoutNow",
}
local TENDERMINT_TYPES = {[0] = "votes", "part", "proposal", "commit", "want"}
local HEARTBEAT_TYPES = {"heartbeat", "reply", "news", "probe", "probe reply"}
local LOCATOR_TYPES = {[0] = "announcement", "probe", "echo"}
local VOTE_TYPES = {[1] = "prevote", [2] = "precommit"}
local SWIM_TYPES = {"ping", "ping-req", "ack", "nack"}
local ENTRY_TYPES = {[0] = "no-op", "command", "members"}
local SETS = {[0] = "parts", "prevotes", "precommits"}
local SWIM_STATUS = {[0] = "alive", "suspect", "dead"}
local FAILURE_CLASSES = {[0] = "healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"}
local STATUS = {[0] = "done", "not the leader", "session expired"} -- of a client's request
local MOST_SERVERS = 65536

declare {
    {"consensus.from", "u32", "Sender", least = 1},
    {"consensus.to", "u32", "Receiver", least = 1},
    {"consensus.version", "u8", "Version"},
    {"consensus.part.count", "u8", "Number of parts, or 0 in a request"},
    {"consensus.part.attempt", "u8", "Attempt"},
    {"consensus.part.message", "u32", "Number of the message"},
    {"consensus.part.index", "u8", "Index of the part"},
    {"consensus.part.missing", "hash", "Missing parts"},

    {"raft.type", "u8", "Type", names = RAFT_TYPES},
    {"raft.sealed", "flag", "Signed", mask = 1},
    {"raft.has_successors", "flag", "Has successors", mask = 2},
    {"raft.has_promise", "flag", "Has a promise", mask = 4},
    {"raft.promise", "u32", "Ignores candidates for (us)"},
    {"raft.term", "u64", "Term"},
    {"raft.last_log_index", "u64", "Index of the candidate's last entry"},
    {"raft.last_log_term", "u64", "Term of the candidate's last entry"},
    {"raft.vote_granted", "flag", "Vote granted", mask = 1},
    {"raft.pre_vote", "flag", "Pre-vote", mask = 2},
    {"raft.leadership_transfer", "flag", "Leadership transfer", mask = 4},
    {"raft.prev_log_index", "u64", "Index of the entry before the sent entries"},
    {"raft.prev_log_term", "u64", "Term of the entry before the sent entries"},
    {"raft.commit_index", "u64", "Commit index"},
    {"raft.round", "u64", "Round"},
    {"raft.entries", "u32", "Number of entries"},
    {"raft.slot", "u32", "Slot of a successor (us)"},
    {"raft.successors", "u8", "Number of successors", least = 1},
    {"raft.successor", "u32", "Successor"},
    {"raft.entry.index", "derived", "Index"},
    {"raft.entry.term", "u64", "Term of the entry"},
    {"raft.entry.type", "u8", "Type", names = ENTRY_TYPES},
    {"raft.entry.length", "u32", "Length of the content"},
    {"raft.success", "flag", "Success", mask = 1},
    {"raft.match_index", "u64", "Match index"},
    {"raft.conflict_index", "u64", "Conflict index"},
    {"raft.conflict_term", "u64", "Conflict term"},
    {"raft.snapshot.index", "u64", "Index of the last replaced entry"},
    {"raft.snapshot.term", "u64", "Term of the last replaced entry"},
    {"raft.snapshot.offset", "u64", "Offset of the chunk"},
    {"raft.snapshot.next_offset", "u64", "Offset of the next chunk"},
    {"raft.snapshot.done", "flag", "Last chunk", mask = 1},
    {"raft.snapshot.installed", "flag", "Installed", mask = 1},
    {"raft.snapshot.members_length", "u32", "Length of the members"},
    {"raft.snapshot.length", "u32", "Length of the chunk"},
    {"raft.snapshot.data", "bytes", "Chunk", length = "raft.snapshot.length"},
    {"raft.members.voters", "u16", "Number of voters", least = 1},
    {"raft.members.learners", "u16", "Number of learners"},
    {"raft.members.voter", "u32", "Voter", least = 1, most = MOST_SERVERS},
    {"raft.members.learner", "u32", "Learner", least = 1, most = MOST_SERVERS},
    {"raft.seal.message", "hash", "Signature of the message"},
    {"raft.seal.vote", "hash", "Signature of the vote"},
    {"raft.seal.leads", "hash", "Signature of the claim to lead"},
    {"raft.seal.acknowledgement", "hash", "Signature of the acknowledgement"},
    {"raft.seal.sent_up_to", "u64", "Last log index in the leader's message"},
    {"raft.seal.voter", "set", "Elected by", word = 8},
    {"raft.seal.votes", "hash", "Signatures of these votes (exclusive or)"},
    {"raft.seal.sent", "hash", "Leader's signature of the last log index"},
    {"raft.seal.entry", "hash", "Signature of an entry"},

    {"command.client", "u32", "Client"},
    {"command.session", "u64", "Session"},
    {"command.request", "u64", "Request"},
    {"command.acknowledged", "u64", "Lowest request without an answer"},
    {"command.operation", "u8", "Operation", names = {[0] = "put", "get", "open a session", "apply"}},
    {"command.key_length", "u16", "Length of the key"},
    {"command.value_length", "u32", "Length of the value", most = MAX_FRAME},
    {"command.key", "text", "Key", length = "command.key_length"},
    {"command.value", "text", "Value", length = "command.value_length"},

    {"plugin.length", "u32", "Length of the message"},
    {"plugin.message", "bytes", "Message", length = "plugin.length"},

    {"client.length", "u32", "Length of the command"},
    {"client.status", "u8", "Status", names = STATUS},
    {"client.leader", "u32", "Server to ask"},
    {"client.value_length", "u32", "Length of the value"},
    {"client.value", "text", "Value", length = "client.value_length"},
    {"client.session", "u64", "New session"},
    {"client.type", "u8", "Type", names = LOCATOR_TYPES},
    {"client.term", "u64", "Term of the new leader"},
    {"client.probe", "u32", "Number of the probe"},
    {"client.round_trip", "u32", "Round trip to the receiver, with retries (us)"},
    {"client.leaders", "u8", "Number of leaders"},
    {"client.under", "u32", "Leader"},
    {"client.late", "u32", "Requests that have become late"},
    {"client.requests", "u32", "Requests since the last probe"},

    {"tendermint.type", "u8", "Type", names = TENDERMINT_TYPES},
    {"tendermint.validator", "u32", "Validator"},
    {"tendermint.proposer", "u32", "Proposer"},
    {"tendermint.vote_type", "u8", "Type of vote", names = VOTE_TYPES},
    {"tendermint.height", "u64", "Height", least = 1},
    {"tendermint.round", "u32", "Round", most = 65535},
    {"tendermint.value", "hash", "Value"},
    {"tendermint.valid_round", "i32", "Valid round"},
    {"tendermint.signature", "hash", "Signature"},
    {"tendermint.signatures", "u32", "Number of signatures"},
    {"tendermint.block_size", "u32", "Size of the block", most = MAX_BLOCK},
    {"tendermint.part", "u32", "Part"},
    {"tendermint.data", "bytes", "Bytes of the block"},
    {"tendermint.commands", "u32", "Number of commands"},
    {"tendermint.command_length", "u32", "Length of the command"},
    {"tendermint.set.kind", "u8", "Set of", names = SETS},
    {"tendermint.set.part", "set", "Has part", word = 8, first = 0},
    {"tendermint.set.validator", "set", "Has vote of", word = 8},

    {"heartbeat.type", "u8", "Type", names = HEARTBEAT_TYPES},
    {"heartbeat.coordinator", "flag", "Coordinator", mask = 1},
    {"heartbeat.sequence", "u64", "Number", least = 1},
    {"heartbeat.sent_at", "i64", "Sender's clock (ns)"},
    {"heartbeat.echoed_at", "i64", "Clock reading in the answered heartbeat (ns)"},
    {"heartbeat.attempt", "u64", "Attempt"},
    {"heartbeat.progress", "u64", "Progress"},
    {"heartbeat.settled", "u64", "Settled"},
    {"heartbeat.term", "derived", "Term"},
    {"heartbeat.last_log_index", "derived", "Index of the last entry"},
    {"heartbeat.commit_index", "derived", "Commit index"},
    {"heartbeat.height", "derived", "Last decided height"},
    {"heartbeat.round", "derived", "Round"},
    {"heartbeat.step", "derived", "Step", names = {
        [0] = "propose", "prevote", "precommit", "decided"}},
    {"heartbeat.section.id", "u8", "Section", least = 1, most = 8},
    {"heartbeat.section.length", "u16", "Length", least = 1},
    {"heartbeat.section.data", "bytes", "Content"},

    {"heartbeat.statement.kind", "u8", "Kind", names = {
        "vote", "claim to lead", "log entries", "acknowledgement", "votes for one value", "proposal"}},
    {"heartbeat.statement.signer", "u16", "Signer", least = 1, most = 256},
    {"heartbeat.statement.term", "u64", "Term"},
    {"heartbeat.statement.candidate", "u16", "Candidate", least = 1, most = 256},
    {"heartbeat.statement.voter", "set", "Voter", word = 8},
    {"heartbeat.statement.votes", "hash", "Signatures of these votes (exclusive or)"},
    {"heartbeat.statement.index", "u64", "Index"},
    {"heartbeat.statement.entry_term", "u64", "Term of the entries"},
    {"heartbeat.statement.distance", "u8", "Distance between the entries (exponent of 2)", most = 15},
    {"heartbeat.statement.entries", "u8", "Number of entries", least = 1},
    {"heartbeat.statement.hash", "hash", "Hash of the entry"},
    {"heartbeat.statement.leader", "u16", "Leader", least = 1, most = 256},
    {"heartbeat.statement.sent_up_to", "u64", "Last log index in the acknowledged message"},
    {"heartbeat.statement.sent", "hash", "Leader's signature of that index"},
    {"heartbeat.statement.vote_type", "u8", "Type of vote", names = VOTE_TYPES},
    {"heartbeat.statement.height", "u64", "Height"},
    {"heartbeat.statement.round", "u32", "Round"},
    {"heartbeat.statement.value", "hash", "Value"},
    {"heartbeat.statement.valid_round", "i32", "Valid round"},
    {"heartbeat.statement.signature", "hash", "Signature"},

    {"heartbeat.detectors", "u8", "Number of gossiping detectors", least = 1, most = 64},
    {"heartbeat.suspects_length", "u8", "Length of the set", most = 32},
    {"heartbeat.suspects", "set", "Suspects", word = 1, length = "heartbeat.suspects_length"},

    {"heartbeat.witness.waiting", "u16", "Log entries that are not yet on disk"},
    {"heartbeat.witness.longest_silence", "log_code", "Longest silence", step = 1, unit = "ms"},
    {"heartbeat.witness.peer", "u16", "Peer", least = 1},
    {"heartbeat.witness.silence", "log_code", "Time since its last message", step = 1, unit = "ms"},
    {"heartbeat.witness.lost", "u8", "Missing among its last 32 heartbeats", most = 32},
    {"heartbeat.witness.hears_receiver", "log_code", "Time since it heard the receiver", step = 1,
     unit = "ms"},
    {"heartbeat.witness.coordinator", "flag", "Says that it is the coordinator", mask = 1},
    {"heartbeat.witness.guilty", "flag", "Proven to lie", mask = 2},
    {"heartbeat.witness.delay", "bits", "Grade of its delay", mask = 4, width = 6},
    {"heartbeat.witness.attempt", "i8", "Its attempt minus the sender's"},
    {"heartbeat.witness.progress", "i16", "Its progress minus the sender's"},
    {"heartbeat.witness.settled", "i16", "Its settled minus the sender's"},

    {"heartbeat.vitals.disk_write", "log_code", "Time of a disk write", step = 0.01, unit = "ms"},
    {"heartbeat.vitals.lateness", "log_code", "Lateness of timers", step = 0.1, unit = "ms"},
    {"heartbeat.vitals.frame_errors", "log_code", "Frames with errors", step = 0.01, unit = "%"},
    {"heartbeat.vitals.queue", "log_code", "Queue of the processor", step = 0.01, unit = "tasks"},
    {"heartbeat.vitals.heap", "u8", "Remaining heap (%)", most = 100},
    {"heartbeat.vitals.processor", "u8", "Remaining processor time (%)", most = 100},
    {"heartbeat.vitals.link", "u8", "Remaining margin of the link (%)", most = 100},
    {"heartbeat.vitals.disk", "u8", "Remaining disk (%)", most = 100},
    {"heartbeat.doubt.format", "u8", "Format"},
    {"heartbeat.doubt.detector", "u8", "Neural detector, from 0"},
    {"heartbeat.doubt.peer", "u16", "Peer"},
    {"heartbeat.doubt.surprise", "u8", "Surprise (nats)"},
    {"heartbeat.doubt.last_sent", "i64", "Peer's clock in its last heartbeat (ns)"},
    {"heartbeat.heap.young", "u16", "Young heap in use (of 10,000)", most = 10000},
    {"heartbeat.heap.old", "u16", "Old heap in use (of 10,000)", most = 10000},
    {"heartbeat.fitness.write", "u32", "Time of a write (us)"},
    {"heartbeat.fitness.commit", "u32", "Time of a commit as the leader (us)"},
    {"heartbeat.fitness.report", "bits", "Class of the receiver", mask = 1, width = 4, names = FAILURE_CLASSES},
    {"heartbeat.fitness.cause", "bits", "Cause of that class", mask = 16, width = 4,
     names = {[0] = "none", "processor", "memory", "disk", "link"}},
    {"heartbeat.fitness.commit_as_successor", "u32", "Time of a commit without the present leader (us)"},
    {"heartbeat.fitness.clients", "u32", "Round trip of clients (us)"},
    {"heartbeat.fitness.fresh_clients", "u16", "Clients whose latest probe has arrived"},
    {"heartbeat.fitness.heard_clients", "u16", "Clients heard in the last seconds"},
    {"heartbeat.fitness.chosen", "u8", "The operator has chosen the receiver"},
    {"heartbeat.fitness.condition", "u8", "Condition of the sender",
        names = {[0] = "healthy", "failing", "impaired"}},
    {"heartbeat.fitness.motive", "u8", "Motive of the sender's recent transfer",
        names = {[0] = "none, or downtime", "lost clients", "latency"}},

    {"swim.type", "u8", "Type", names = SWIM_TYPES},
    {"swim.statements", "u8", "Number of statements"},
    {"swim.sequence", "u32", "Number of the probe"},
    {"swim.subject", "u32", "Subject", least = 1},
    {"swim.status", "u8", "Status", names = SWIM_STATUS},
    {"swim.member", "u32", "Member", least = 1},
    {"swim.incarnation", "u32", "Incarnation"},
    {"swim.source", "u32", "First said by", least = 1},

    {"consensus.response_in", "frame", "Answer in", type = frametype.RESPONSE},
    {"consensus.response_to", "frame", "Answer to", type = frametype.REQUEST},
    {"consensus.response_time", "duration", "Time until the answer"},
    {"client.waited", "duration", "Time since the client first asked"},
}

for owner, its_fields in pairs(owned) do
    owner.fields = its_fields
end

---------------------------------------------------------------------------------------------------
-- 3. Formats
--
-- MESSAGES lists the protocols by their magic number. Each type of message has a row with these keys:
--   body     format of what follows the fields that all types have
--   info     its line in the packet list; lines without {from} follow "1 → 3 "
--   asks     for a request, what its answer repeats
--   answers  for an answer, the same text
--   mark     for both, a text that is equal if the answer belongs to this one of several requests

-- Puts values into a text: "term {term}" becomes "term 3". WORDS has functions for what is no field.
local WORDS = {}

function fill(text, m)
    return (text:gsub("{([%w_]+)}", function(key)
        local value = m[key]
        if WORDS[key] then
            value = WORDS[key](m)
        end
        return type(value) == "number" and ("%.0f"):format(value)
            or type(value) == "table" and table.concat(value, ", ") or value
    end))
end

local function ascending(key)
    return rule(function(item)
        local before = item.all[item.number - 1]
        if before and before[key] >= item[key] then
            return "ids do not ascend"
        end
    end)
end

-- Commands

WORDS.command = function(m)
    return fill(m.operation == 0 and "put {key}" or m.operation == 1 and "get {key}" or "open a session", m)
end

local COMMAND = format {
    "command.client", "command.session", "command.request", "command.acknowledged",
    "command.operation", "command.key_length", "command.value_length", "command.key", "command.value",
    rule(function(m)
        if m.operation == 1 and m.value ~= "" then
            return "get with a value"
        elseif m.operation == 2 and (m.session ~= 0 or m.key ~= "" or m.value ~= "") then
            return "request to open a session with other content"
        end
    end),
}

-- Puts a command into a subtree of its own, which the filter `command` finds.
local function command(r, tree, m)
    if r.at == r.stop then
        fail(r, "no command")
    end
    local subtree = tree:add(protocols.command, r.tvb(r.at, r.stop - r.at))
    read(COMMAND, r, subtree, m)
    if r.is_visible then
        subtree:append_text(fill(": {command}", m))
    end
end

-- Raft

local MEMBERS = format {
    "raft.members.voters", "raft.members.learners",
    list({as = "voters", count = "raft.members.voters"}, {"raft.members.voter", ascending("members_voter")}),
    list({as = "learners", count = "raft.members.learners"},
         {"raft.members.learner", ascending("members_learner")}),
}

local ENTRY = format {
    derive(function(item)
        item.entry_index = item.message.prev_log_index + item.number
    end, {"raft.entry.index"}),
    "raft.entry.term", "raft.entry.type", "raft.entry.length",
    within("raft.entry.length", {choose("raft.entry.type", {[1] = {command}, [2] = MEMBERS})}),
}

WORDS.entry_content = function(item)
    return item.entry_type == 1 and WORDS.command(item) or ENTRY_TYPES[item.entry_type]
end

WORDS.last_sent = function(m) return m.prev_log_index + #m.entries end

WORDS.sent_entries = function(m)
    return #m.entries == 0 and "no entries" or #m.entries == 1 and fill("entry {last_sent}", m)
        or ("entries %.0f-%.0f"):format(m.prev_log_index + 1, WORDS.last_sent(m))
end

WORDS.comparison = function(m)
    return m.success and fill("agrees up to {match_index}", m)
        or m.conflict_term == 0 and fill("has no entry {prev_log_index}, compare at {conflict_index}", m)
        or fill("has another entry {prev_log_index}, compare at {conflict_index}", m)
end

WORDS.vote = function(m) return m.pre_vote and "a pre-vote" or "a vote" end
WORDS.gives = function(m) return m.vote_granted and "grants" or "refuses" end
WORDS.reason = function(m) return m.leadership_transfer and ", leadership transfer" or "" end
WORDS.chunk_end = function(m) return m.snapshot_offset + m.snapshot_length end
WORDS.last_chunk = function(m) return m.snapshot_done and ", last chunk" or "" end

WORDS.installation = function(m)
    return m.snapshot_installed and "installed" or fill("next bytes from {snapshot_next_offset}", m)
end

local RAFT = {
    [0] = {
        body = {
            "raft.last_log_index", "raft.last_log_term",
            flags {"raft.pre_vote", "raft.leadership_transfer"},
        },
        info = "{from} asks {to} for {vote}, term {term}, "
            .. "log up to {last_log_index} of term {last_log_term}{reason}",
        asks = "{vote}", mark = "{term}",
    },
    {
        body = {flags {"raft.vote_granted", "raft.pre_vote"}},
        info = "{from} {gives} {to} {vote}, term {term}",
        answers = "{vote}", mark = "{term}",
    },
    {
        body = {
            "raft.prev_log_index", "raft.prev_log_term", "raft.commit_index", "raft.round", "raft.entries",
            list({as = "entries", count = "raft.entries",
                  title = "Entry {entry_index}: term {entry_term}, {entry_content}"}, ENTRY),
            when(function(m) return m.has_successors end, {
                "raft.slot", "raft.successors", list({as = "order", count = "raft.successors"}, {"raft.successor"}),
            }),
        },
        info = "AppendEntries term {term}, {sent_entries} after {prev_log_index}, commit {commit_index}",
        asks = "entries {round} {prev_log_index}", mark = "{last_sent}",
    },
    {
        body = {
            flags {"raft.success"}, "raft.prev_log_index", "raft.match_index", "raft.conflict_index",
            "raft.conflict_term", "raft.round",
        },
        info = "AppendEntriesReply term {term}, {comparison}",
        answers = "entries {round} {prev_log_index}", mark = "{match_index}",
    },
    {
        body = {
            "raft.snapshot.index", "raft.snapshot.term", "raft.snapshot.offset", "raft.round",
            flags {"raft.snapshot.done"}, "raft.snapshot.members_length",
            within("raft.snapshot.members_length", {group("Members", MEMBERS)}),
            "raft.snapshot.length", "raft.snapshot.data",
        },
        info = "InstallSnapshot term {term}, entries 1-{snapshot_index}, "
            .. "{snapshot_length} bytes from {snapshot_offset}{last_chunk}",
        asks = "snapshot {round} {snapshot_index}", mark = "{chunk_end}",
    },
    {
        body = {
            flags {"raft.snapshot.installed"}, "raft.snapshot.index", "raft.snapshot.next_offset", "raft.round",
        },
        info = "InstallSnapshotReply term {term}, entries 1-{snapshot_index}, {installation}",
        answers = "snapshot {round} {snapshot_index}", mark = "{snapshot_next_offset}",
    },
    {body = {}, info = "TimeoutNow term {term}"},
}

local function is_vote(m)
    return (m.type == 0 or m.vote_granted) and not m.pre_vote
end

local function is_leaders(m)
    return m.type == 2 or m.type == 4
end

local function is_acknowledgement(m)
    return m.success or m.snapshot_installed
end

local SEAL = group("Seal", {
    "raft.seal.message",
    when(is_vote, {"raft.seal.vote"}),
    when(is_leaders, {"raft.seal.leads", "raft.seal.voter", "raft.seal.votes", "raft.seal.sent"}),
    when(is_acknowledgement, {"raft.seal.acknowledgement", "raft.seal.sent_up_to", "raft.seal.sent"}),
    when(function(m) return m.type == 2 end, {
        list({as = "signatures", count = function(m) return #m.entries end}, {"raft.seal.entry"}),
    }),
})

-- Tendermint

local NIL = ("\0"):rep(8)

local function short(hash)
    return hash == NIL and "nil" or ("%02x%02x%02x%02x"):format(byte(hash, 1, 4))
end

WORDS.block = function(m) return short(m.value) end
WORDS.vote_name = function(m) return VOTE_TYPES[m.vote_type] end

WORDS.votes = function(m)
    local first = m.votes[1]
    if #m.votes > 1 then
        return ("%d votes, height %.0f"):format(#m.votes, first.height)
    end
    return first.validator == m.from and fill("{vote_name} height {height} round {round} for {block}", first)
        or fill("{vote_name} of {validator}, height {height} round {round} for {block}", first)
end

WORDS.part_name = function(m)
    return ("part %.0f of %.0f"):format(m.part + 1, math.ceil(m.block_size / PART_BYTES))
end

WORDS.set_name = function(item) return SETS[item.set_kind] end

-- The beginning of a block. The next part may continue it in the middle of a command.
local BLOCK = format {
    "tendermint.height", "tendermint.round", "tendermint.proposer", "tendermint.commands",
    list({as = "commands", count = "tendermint.commands", title = "Command {number}: {command}"},
         {"tendermint.command_length", within("tendermint.command_length", {command})}),
}

local function block(r, tree, m)
    if m.part == 0 and r.at < r.stop then
        local inner = {tvb = r.tvb, raw = r.raw, at = r.at, stop = r.stop, is_visible = r.is_visible}
        local is_done = try(function() branch(BLOCK, inner, tree, {}, "Block") end, inner)
        if not is_done and (not inner.has_ended or r.stop - r.at == m.block_size) then
            fail(r, "block: " .. inner.problem)
        end
    end
end

local PART = group("Part", {
    "tendermint.value", "tendermint.block_size", "tendermint.part",
    rule(function(m, r)
        local from = m.part * PART_BYTES
        if m.value == NIL then
            return "part of no block"
        elseif m.promised and m.promised ~= m.value then
            return "part of another block"
        elseif from >= m.block_size then
            return "part behind the end of the block"
        elseif r.stop - r.at ~= math.min(PART_BYTES, m.block_size - from) and not r.is_cut then
            return "part with a wrong length"
        end
    end),
    block, "tendermint.data",
})

local function promise(_, _, m) -- the value that proposal or commit announce
    m.promised = m.value
end

local TENDERMINT = {
    [0] = {
        body = {list({as = "votes", title = "{vote_name} height {height} round {round} for {block}"}, {
            "tendermint.validator", "tendermint.vote_type", "tendermint.height", "tendermint.round",
            "tendermint.value", "tendermint.signature",
        }), rule(function(m) return #m.votes == 0 and "no votes" end)},
        info = "{votes}",
    },
    {body = {PART}, info = "{part_name}, block {block}"},
    {
        body = {
            group("Proposal", {
                "tendermint.proposer", "tendermint.height", "tendermint.round", "tendermint.value",
                "tendermint.valid_round", "tendermint.signature",
            }),
            rule(function(m)
                return (m.valid_round < -1 or m.valid_round >= m.round) and "valid round is no earlier round"
            end),
            promise, PART,
        },
        info = "proposal height {height} round {round}, {part_name}, block {block}",
    },
    {
        body = {
            group("Commit", {
                "tendermint.height", "tendermint.round", "tendermint.value", "tendermint.signatures",
                list({as = "precommits", count = "tendermint.signatures"},
                     {"tendermint.validator", "tendermint.signature"}),
            }),
            promise, PART,
        },
        info = "commit height {height} round {round}, {part_name}, block {block}",
    },
    {
        body = {
            "tendermint.height",
            list({as = "sets", title = "{set_name}, round {round}, value {block}"}, {
                "tendermint.set.kind", "tendermint.round", "tendermint.value",
                choose("tendermint.set.kind", {
                    [0] = {"tendermint.set.part"}, {"tendermint.set.validator"}, {"tendermint.set.validator"},
                }),
            }),
        },
        info = "wants what is missing, height {height}",
    },
}

-- Heartbeats

WORDS.statement_block = function(s) return short(s.statement_value) end
WORDS.statement_vote = function(s) return VOTE_TYPES[s.statement_vote_type] end

WORDS.run_index = function(item)
    return item.message.statement_index + (item.number - 1) * 2 ^ item.message.statement_distance
end

local STATEMENT_TITLES = {
    "{statement_signer} votes for {statement_candidate}, term {statement_term}",
    "{statement_signer} leads term {statement_term}, elected by {statement_voter}",
    "{statement_signer} leads term {statement_term}, entries from {statement_index}",
    "{statement_signer} acknowledges entry {statement_index} of {statement_leader}, term {statement_term}",
    "{statement_vote} of {statement_voter} for {statement_block}, "
        .. "height {statement_height} round {statement_round}",
    "{statement_signer} proposes {statement_block}, height {statement_height} round {statement_round}",
}

WORDS.statement = function(s) return fill(STATEMENT_TITLES[s.statement_kind], s) end

local SIGNED = "heartbeat.statement.signature"
local DIGEST = {list({as = "statements", title = "{statement}"}, {
    "heartbeat.statement.kind",
    when(function(item) return item.statement_kind ~= 5 end, {"heartbeat.statement.signer"}),
    choose("heartbeat.statement.kind", {
        {"heartbeat.statement.term", "heartbeat.statement.candidate", SIGNED},
        {"heartbeat.statement.term", "heartbeat.statement.voter", "heartbeat.statement.votes", SIGNED},
        {
            "heartbeat.statement.term", "heartbeat.statement.index", "heartbeat.statement.entry_term",
            "heartbeat.statement.distance", "heartbeat.statement.entries",
            list({as = "entries", count = "heartbeat.statement.entries", title = "Entry {run_index}"},
                 {"heartbeat.statement.hash", SIGNED}),
        },
        {
            "heartbeat.statement.term", "heartbeat.statement.leader", "heartbeat.statement.index",
            "heartbeat.statement.sent_up_to", "heartbeat.statement.sent", SIGNED,
        },
        {
            "heartbeat.statement.vote_type", "heartbeat.statement.height", "heartbeat.statement.round",
            "heartbeat.statement.value", "heartbeat.statement.voter", "heartbeat.statement.votes",
        },
        {
            "heartbeat.statement.height", "heartbeat.statement.round", "heartbeat.statement.value",
            "heartbeat.statement.valid_round", SIGNED,
        },
    }),
})}

local SUSPICIONS = {
    "heartbeat.detectors",
    list({as = "gossip", count = "heartbeat.detectors", title = "Detector {number} suspects: {suspects}"}, {
        "heartbeat.suspects_length", "heartbeat.suspects",
        rule(function(item, r)
            if item.suspects_length > 0 and byte(r.raw, r.at) == 0 then
                return "set of suspects with a surplus byte"
            end
        end),
    }),
}

local SURPRISES = {
    "heartbeat.doubt.format",
    list({as = "doubts", title = "Peer {doubt_peer}: surprise {doubt_surprise}"}, {
        "heartbeat.doubt.detector", "heartbeat.doubt.peer", "heartbeat.doubt.surprise",
        "heartbeat.doubt.last_sent",
    }),
}
format(SURPRISES)

-- Older captures have votes here, whose first byte is never 0.
local DOUBTS = {function(r, tree, m)
    read(byte(r.raw, r.at + 1) == 0 and SURPRISES or SUSPICIONS, r, tree, m)
end}

local WITNESS = {
    "heartbeat.witness.waiting", "heartbeat.witness.longest_silence",
    list({as = "peers", title = "Peer {witness_peer}"}, {
        "heartbeat.witness.peer", ascending("witness_peer"), "heartbeat.witness.silence",
        "heartbeat.witness.lost", "heartbeat.witness.hears_receiver",
        flags {"heartbeat.witness.coordinator", "heartbeat.witness.guilty",
               "heartbeat.witness.delay"},
        "heartbeat.witness.attempt", "heartbeat.witness.progress", "heartbeat.witness.settled",
    }),
}

local VITALS = {
    "heartbeat.vitals.disk_write", "heartbeat.vitals.lateness", "heartbeat.vitals.frame_errors",
    "heartbeat.vitals.queue", "heartbeat.vitals.heap", "heartbeat.vitals.processor",
    "heartbeat.vitals.link", "heartbeat.vitals.disk",
}

local HEAP = {"heartbeat.heap.young", "heartbeat.heap.old"}

local FITNESS = {
    "heartbeat.fitness.write", "heartbeat.fitness.commit",
    flags{"heartbeat.fitness.report", "heartbeat.fitness.cause"},
    when(function(m) return m.section_length > 9 end, { -- older captures end here
        "heartbeat.fitness.commit_as_successor", "heartbeat.fitness.clients",
    }),
    when(function(m) return m.section_length > 17 end, { -- or here
        "heartbeat.fitness.fresh_clients", "heartbeat.fitness.heard_clients", "heartbeat.fitness.chosen",
    }),
    when(function(m) return m.section_length > 22 end, {"heartbeat.fitness.condition"}), -- or here
    when(function(m) return m.section_length > 23 end, {"heartbeat.fitness.motive"}), -- only in some older ones
}

WORDS.section = function(item)
    return ({"Digest", "Suspicions", "Witness report", "Vitals", "Doubts", "Heap", "Fitness"})[item.section_id]
        or fill("Section {section_id}", item)
end

local UNKNOWN = {"heartbeat.section.data"}
local SECTIONS = list({as = "sections", title = "{section}"}, {
    "heartbeat.section.id", ascending("section_id"), "heartbeat.section.length",
    -- A receiver drops a section that makes no sense, and uses the rest.
    within("heartbeat.section.length", {choose("heartbeat.section.id", {
        DIGEST, SUSPICIONS, WITNESS, VITALS, DOUBTS, HEAP, FITNESS, UNKNOWN,
    })}, true),
})

-- Attempt, progress and settled have other meanings in Tendermint than in Raft. These fields have
-- the names that each protocol gives them. A heartbeat does not say to which protocol it belongs.
local MEANING = derive(function(m)
    if state.has_tendermint then
        m.height = m.settled
        m.round = m.attempt > 0 and m.attempt - 1 or 0
        m.step = math.min(3, math.max(0, m.progress - 3 * m.round))
    else
        m.term, m.last_log_index, m.commit_index = m.attempt, m.progress, m.settled
    end
end, {
    "heartbeat.term", "heartbeat.last_log_index", "heartbeat.commit_index",
    "heartbeat.height", "heartbeat.round", "heartbeat.step",
})

WORDS.status = function(m)
    if m.height then
        return fill(m.coordinator and "proposes, decided {height}, round {round}"
                    or "decided {height}, round {round}", m)
    end
    return fill(m.coordinator and "leads term {term}, log {last_log_index}, commit {commit_index}"
                or "term {term}, log {last_log_index}, commit {commit_index}", m)
end

WORDS.suspicions = function(m)
    local text = ""
    for _, section in ipairs(m.sections) do
        local verb = section.section_id == 5 and "doubts" or "suspects"
        for _, detector in ipairs(section.gossip or {}) do
            text = text .. (#detector.suspects > 0 and fill(", " .. verb .. " {suspects}", detector) or "")
        end
        for _, doubt in ipairs(section.doubts or {}) do
            text = text .. fill(doubt.doubt_surprise > 0 and ", doubts {doubt_peer} by {doubt_surprise} nats"
                                or ", hears {doubt_peer} again", doubt)
        end
    end
    return text
end

local HEARTBEAT = {
    {body = {SECTIONS}, info = "heartbeat {sequence}, {status}{suspicions}", asks = "heartbeat {sequence}"},
    {body = {}, info = "reply {sequence}, {status}", answers = "heartbeat {sequence}"},
    {body = {SECTIONS}, info = "news{suspicions}"},
    {body = {}, info = "probe {sequence}", asks = "heartbeat probe {sequence}"},
    {body = {}, info = "reply to probe {sequence}", answers = "heartbeat probe {sequence}"},
}

-- SWIM

WORDS.member_status = function(item) return SWIM_STATUS[item.status] end

WORDS.about = function(m)
    return (m.subject == m.from or m.subject == m.to) and "" or fill(" for {subject}", m)
end

WORDS.news = function(m)
    local text = ""
    for _, item in ipairs(m.statements) do
        text = text .. fill(", {member} is {member_status}", item)
    end
    return text
end

local SWIM = {}
for type, name in ipairs(SWIM_TYPES) do
    SWIM[type] = {
        body = {list({as = "statements", count = "swim.statements",
                      title = "{member} is {member_status}, incarnation {incarnation}, first said by {source}"},
                     {"swim.status", "swim.member", "swim.incarnation", "swim.source"})},
        info = name .. " {sequence}{about}{news}",
        [type <= 2 and "asks" or "answers"] = "probe {sequence}",
    }
end

-- Clients

-- Validators forward requests.
WORDS.owner = function(m) return m.from == m.client and "" or fill(" of {client}", m) end

WORDS.outcome = function(m)
    return m.session and fill("session {session}", m)
        or m.leader > 0 and fill("not the leader, ask {leader}", m) or STATUS[m.status]
end

local REQUEST = {
    body = {"client.length", within("client.length", {command})},
    info = "request {request}{owner}: {command}",
    asks = "request {request}",
}

local REPLY = {
    body = {
        "client.status", "command.request", "client.leader", "client.value_length",
        when(function(m) return m.request == 0 and m.value_length == 8 end, {"client.session"}),
        when(function(m) return not m.session end, {"client.value"}),
    },
    info = "reply {request}: {outcome}",
    answers = "request {request}",
}

local LOCATOR = {
    [0] = {body = {"client.term"}, info = "announces that it leads term {term}"},
    {
        body = {"client.probe", "client.round_trip", "client.requests",
                when(function(_, r) return r.at < r.stop end, { -- older captures end before
                    "client.leaders",
                    list({as = "outcomes", count = "client.leaders"}, {"client.under", "client.late"}),
                })},
        info = "probe {probe}, round trip {round_trip} us", asks = "probe {probe}",
    },
    {body = {"client.probe"}, info = "echo {probe}", answers = "probe {probe}"},
}

local PLUGIN = {body = {"plugin.length", "plugin.message"}, info = "message of {length} bytes"}

local MESSAGES = {
    [0x52] = {
        owner = protocols.raft, column = "Raft", version = 3, types = RAFT, names = RAFT_TYPES,
        head = {
            "raft.type", flags {"raft.sealed", "raft.has_successors", "raft.has_promise"},
            "consensus.from", "consensus.to", "raft.term",
            rule(function(m) return m.has_successors and m.type ~= 2 and "successors outside AppendEntries" end),
            rule(function(m) return m.has_promise and m.type ~= 3 and m.type ~= 5 and "promise outside an answer" end),
        },
        tail = {
            when(function(m) return m.has_promise end, {"raft.promise"}),
            when(function(m) return m.sealed end, {SEAL}),
        },
    },
    [0x54] = {
        owner = protocols.tendermint, column = "Tendermint", version = 1, types = TENDERMINT,
        names = TENDERMINT_TYPES,
        head = {"tendermint.type"},
    },
    [0x50] = {owner = protocols.plugin, column = "Plugin", version = 1, only = PLUGIN, head = {}},
    [0x51] = {owner = protocols.client, column = "Client", version = 2, only = REQUEST, head = {}},
    [0x41] = {owner = protocols.client, column = "Client", version = 2, only = REPLY, head = {}},
    [0x4c] = {
        owner = protocols.client, column = "Client", version = 1, types = LOCATOR, names = LOCATOR_TYPES,
        head = {"client.type"},
    },
    [0x4e] = {
        owner = protocols.heartbeat, column = "Heartbeat", version = 4, types = HEARTBEAT,
        names = HEARTBEAT_TYPES,
        head = {
            "heartbeat.type", flags {"heartbeat.coordinator"}, "consensus.from", "heartbeat.sequence",
            "heartbeat.sent_at", "heartbeat.echoed_at", "heartbeat.attempt", "heartbeat.progress",
            "heartbeat.settled", MEANING,
        },
    },
    [0x53] = {
        owner = protocols.swim, column = "SWIM", version = 1, types = SWIM, names = SWIM_TYPES,
        head = {"swim.type", "swim.statements", "consensus.from", "swim.sequence", "swim.subject"},
    },
}

for _, protocol in pairs(MESSAGES) do
    format(protocol.head)
    format(protocol.tail or {})
    for _, message in pairs(protocol.types or {protocol.only}) do
        format(message.body)
        if not message.info:find("{from}") then
            message.info = "{from} → {to} " .. message.info
        end
    end
end

---------------------------------------------------------------------------------------------------
-- 4. From packets to messages, and from requests to answers

-- Hosts have several addresses, and most messages name only their sender. So the dissector learns
-- whose address is whose.
local function forget()
    state = {
        hosts = {}, -- ids by address
        has_tendermint = false,
        requests = {}, -- lists of open requests by their identity, the latest last
        partners = {}, -- of each answered request and of each answer, by their places
        durations = {}, -- seconds between them, by the same places
        first_asked = {}, -- time of each request's first try, by the client's address and its number
        waited = {}, -- seconds from there to the reply that ended it, by its place
        latest = {}, -- latest heartbeat or reply, by its sender
        parts = {}, -- bytes of the parts of unfinished messages, by sender, receiver and number
        joined = {}, -- bytes of each message in parts, by the frame that completes it
        fell_from = {}, -- higher values of `settled` before, by places
    }
end
consensus.init = forget
forget()

-- Finds the request that an answer belongs to.
--
-- If captures of several hosts are merged, each packet is there twice: as its sender sent it and as
-- its receiver got it. The order is then request, request, answer, answer. The latest open request
-- belongs to the first answer, so that each host's view has its own pair and response time.
local function take_request(identity, mark)
    local requests = state.requests[identity]
    if not requests then
        return nil
    end
    local position = #requests
    for i = #requests, 1, -1 do
        if requests[i].mark == mark then
            position = i
            break
        end
    end
    local request = table.remove(requests, position)
    if #requests == 0 then
        state.requests[identity] = nil
    end
    return request
end

local function link(message, m, place, time, from, to)
    local mark = message.mark and fill(message.mark, m)
    if message.asks then
        local identity = from .. to .. fill(message.asks, m)
        local requests = state.requests[identity] or {}
        state.requests[identity] = requests
        requests[#requests + 1] = {place = place, time = time, mark = mark, client = m.client}
        return
    end
    local request = take_request(to .. from .. fill(message.answers, m), mark)
    if request then
        state.partners[place], state.partners[request.place] = request.place, place
        state.durations[place], state.durations[request.place] = time - request.time, time - request.time
        if request.client then -- only a client gets a reply to its command
            state.hosts[to] = state.hosts[to] or request.client
        end
    end
end

-- A client asks again, maybe another server, until a reply says what became of its request.
local function follow_client(message, m, place, time, from, to)
    if message == REQUEST then
        local identity = from .. fill(" {request}", m)
        state.first_asked[identity] = state.first_asked[identity] or time
    elseif message == REPLY and m.status == 0 then
        local asked = state.first_asked[to .. fill(" {request}", m)]
        state.waited[place] = asked and time - asked
    end
end

local function show_duration(name, seconds, tree)
    local duration = NSTime.new(math.floor(seconds), math.floor(seconds % 1 * 1e9 + 0.5))
    tree:add(proto_fields[name], duration):set_generated()
end

local function show_partner(message, place, tree)
    local partner = state.partners[place]
    if partner then
        local name = message.asks and "consensus.response_in" or "consensus.response_to"
        tree:add(proto_fields[name], math.floor(partner)):set_generated()
        show_duration("consensus.response_time", state.durations[place], tree)
    end
    if state.waited[place] then
        show_duration("client.waited", state.waited[place], tree)
    end
end

-- Raft's commit index and Tendermint's decided height never fall while a correct server runs. The order
-- of packets says nothing, since they can overtake each other, but the sender's clock does.
local function compare_with_latest(m, place)
    local latest = state.latest[m.from]
    if not latest or m.sent_at > latest.sent_at then
        state.latest[m.from] = {sent_at = m.sent_at, settled = m.settled}
        if latest and m.settled < latest.settled then
            state.fell_from[place] = latest.settled
        end
    end
end

-- Learns from a message that Wireshark shows for the first time. `place` is the number of its frame, and
-- behind the point which of the frame's messages it is.
local function learn(message, m, place, time, from, to)
    if message.asks or message.answers then
        link(message, m, place, time, from, to)
        follow_client(message, m, place, time, from, to)
    end
    if m.settled then
        compare_with_latest(m, place)
    end
end

local function read_message(r, protocol, tree, m)
    fields["consensus.version"](r, tree, m)
    if m.version ~= protocol.version then
        fail(r, "unknown version")
    end
    read(protocol.head, r, tree, m)
    read((protocol.only or protocol.types[m.type]).body, r, tree, m)
    read_all(r, protocol.tail or {}, tree, m)
end

-- Completes m.from and m.to: with a host's id or, if it is still unknown, with its address.
local function name_hosts(m, tree, addresses)
    for key, address in pairs(addresses) do
        if not m[key] then
            m[key] = state.hosts[address] or key == "from" and m.client or nil
            if m[key] then
                tree:add(proto_fields["consensus." .. key], m[key]):set_generated()
            end
        end
        m[key] = m[key] or address
    end
end

-- Shows one message, which fills the tvb. `is_cut` says that the capture lacks its end, `nth` which of the
-- frame's messages it is. Returns a line for the packet list.
local function show_message(tvb, pinfo, tree, is_cut, nth)
    local raw = tvb:raw()
    local protocol = MESSAGES[byte(raw, 1)]
    if not protocol then
        tree:add_proto_expert_info(MALFORMED, "unknown magic number")
        return "[Malformed: unknown magic number]"
    end
    local r = {tvb = tvb, raw = raw, at = 1, stop = #raw, is_cut = is_cut, is_visible = tree.visible}
    local m = {}
    local root = tree:add(protocol.owner, tvb())
    local is_done = try(read_message, r, protocol, root, m)
    local message = protocol.only or protocol.types[m.type]

    local place = pinfo.number + nth / 4096
    local hosts, from, to = state.hosts, tostring(pinfo.src), tostring(pinfo.dst)
    if is_done and m.from and hosts[from] and hosts[from] ~= m.from then
        r.problem = ("host %.0f sends as %.0f"):format(hosts[from], m.from)
    elseif is_done then
        hosts[from], hosts[to] = hosts[from] or m.from, hosts[to] or m.to
        state.has_tendermint = state.has_tendermint or protocol.types == TENDERMINT
        if not pinfo.visited then
            learn(message, m, place, pinfo.rel_ts, from, to)
        end
        show_partner(message, place, root)
    end
    name_hosts(m, root, {from = from, to = to})

    local name = protocol.names and protocol.names[m.type]
    local line = fill(is_done and message.info or name and "{from} → {to} " .. name or "{from} → {to}", m)
    root:append_text(": " .. line)
    if not is_done and r.has_ended and is_cut then
        root:add_proto_expert_info(CUT)
        line = line .. " [Cut by the capture]"
    elseif r.problem then
        root:add_proto_expert_info(MALFORMED, r.problem)
        line = ("%s [Malformed: %s]"):format(line, r.problem)
    elseif state.fell_from[place] then
        root:add_proto_expert_info(FELL)
        line = ("%s [Fell from %.0f]"):format(line, state.fell_from[place])
    end
    pinfo.cols.protocol = protocol.column
    return line
end

-- Ports are no proof: other programs use the same ones. Bytes that are no message are malformed if a
-- known host sent them, and otherwise left to other dissectors.
local function is_known(pinfo)
    return state.hosts[tostring(pinfo.src)] ~= nil
end

local function begins_message(tvb, at)
    local protocol = MESSAGES[tvb(at, 1):uint()]
    return protocol ~= nil and (at + 1 == tvb:len() or tvb(at + 1, 1):uint() == protocol.version)
end

-- Keeps a part. The frame with the last one that was missing has the whole message.
local function collect(m, bytes, pinfo)
    local key = ("%s %s %.0f"):format(tostring(pinfo.src), tostring(pinfo.dst), m.part_message)
    local parts = state.parts[key] or {found = 0}
    state.parts[key] = parts
    if not parts[m.part_index + 1] then
        parts[m.part_index + 1], parts.found = bytes, parts.found + 1
    end
    if parts.found == m.part_count then
        state.joined[pinfo.number], state.parts[key] = table.concat(parts), nil
    end
end

local PART = {
    "consensus.version", "consensus.part.count", "consensus.part.attempt", "consensus.part.message",
    when(function(m) return m.part_count == 0 end, {"consensus.part.missing"}),
    when(function(m) return m.part_count > 0 end, {"consensus.part.index"}),
}
format(PART)

-- Shows a part of a large message, or a request for missing ones. Returns a line for the packet list.
local function show_part(tvb, pinfo, tree)
    local r = {tvb = tvb, raw = tvb:raw(), at = 1, stop = tvb:len(), is_visible = tree.visible}
    local m = {}
    local root = tree:add(consensus, tvb())
    pinfo.cols.protocol = "Parts"
    if not try(function() read(PART, r, root, m) end, r) or (m.part_index or -1) >= m.part_count then
        root:add_proto_expert_info(MALFORMED, "no part of a message")
        return "[Malformed: no part of a message]"
    elseif m.part_count == 0 then
        return ("Asks for missing parts of message %.0f"):format(m.part_message)
    elseif not pinfo.visited and tvb:len() == tvb:reported_len() then
        collect(m, r.raw:sub(r.at + 1), pinfo)
    end
    local joined = state.joined[pinfo.number]
    return joined and show_message(ByteArray.new(joined, true):tvb("Joined parts"), pinfo, tree, false, 0)
        or ("Part %d of %d of message %.0f"):format(m.part_index + 1, m.part_count, m.part_message)
end

local function show_datagram(tvb, pinfo, tree)
    if tvb:len() > 1 and tvb:raw(0, 2) == "F\1" then
        pinfo.cols.info = show_part(tvb, pinfo, tree)
        return tvb:len()
    end
    if tvb:len() == 0 or not (begins_message(tvb, 0) or is_known(pinfo)) then
        return 0
    end
    pinfo.cols.info = show_message(tvb, pinfo, tree, tvb:len() < tvb:reported_len(), 0)
    return tvb:len()
end

-- Wireshark can call the dissector several times for a frame, so this number outlives a call.
local function count_lines(pinfo)
    return tonumber(pinfo.private.consensus or 0)
end

-- All messages of a segment have the same sender and receiver.
local function add_line(pinfo, line)
    local before = count_lines(pinfo)
    if before > 0 then
        line = "; " .. line:gsub("^%S+ → %S+ ", "")
    end
    pinfo.cols.info:set(line)
    pinfo.cols.info:fence()
    pinfo.private.consensus = tostring(before + 1)
end

-- Over TCP, each message follows its length. A segment can have several messages, and a message can
-- need several segments.
local function show_stream(tvb, pinfo, tree)
    local size = tvb:len()
    local is_cut = size < tvb:reported_len()
    local at = 0
    while at < size do
        local left = size - at - 4 -- bytes behind the length
        local length = left >= 0 and tvb(at, 4):uint() or nil
        local is_message = left <= 0 or begins_message(tvb, at + 4)
        local is_complete = length and length <= left
        if length and length > MAX_FRAME or not is_message and not is_complete then
            if at == 0 and not is_known(pinfo) then
                return 0
            end
            tree:add_proto_expert_info(MALFORMED, "no message begins here")
            add_line(pinfo, "[Malformed: no message begins here]")
            return size
        elseif not is_complete and not is_cut and pinfo.can_desegment > 0 then
            pinfo.desegment_offset = at
            pinfo.desegment_len = length and length - left or DESEGMENT_ONE_MORE_SEGMENT
            return size
        elseif left <= 0 or length == 0 then
            add_line(pinfo, is_complete and "[Malformed: empty message]" or "[Cut by the capture]")
            at = at + 4
        else
            local message = tvb(at + 4, math.min(length, left)):tvb()
            add_line(pinfo, show_message(message, pinfo, tree, not is_complete, count_lines(pinfo)))
            at = at + 4 + length
        end
    end
    return size
end

local PT_TCP = 2 -- in pinfo.port_type

function consensus.dissector(tvb, pinfo, tree)
    return (pinfo.port_type == PT_TCP and show_stream or show_datagram)(tvb, pinfo, tree)
end

consensus.prefs.ports = Pref.range("Ports", "9000-9002", "Ports of servers, heartbeats and SWIM", 65535)

local ports
local function listen()
    for _, transport in ipairs {"udp.port", "tcp.port"} do
        local dissectors = DissectorTable.get(transport)
        if ports then
            dissectors:remove(ports, consensus)
        end
        dissectors:add(consensus.prefs.ports, consensus)
    end
    ports = consensus.prefs.ports
end
consensus.prefs_changed = listen
listen()
