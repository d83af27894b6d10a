// What the routes answer, and what the modules hand each other. Only the type checker reads this file.

type Tone = '' | 'act' | 'work' | 'muted';
type Params = Record<string, string | undefined>;
type Safety = 'lost' | 'never_arrived' | 'unreachable' | 'short' | 'safe';
type Reason = 'damaged' | 'failed' | 'away' | 'daemon' | 'full' | 'unallocated' | 'behind' | 'pinning';

interface Shortage { reason: Reason; peer?: string }
interface Share { allocated: number; immovable: number; only_here: number }

interface Census {
  at: string; current: boolean; pins: number; short: number; unavailable: number; everywhere: number; moving: number;
  lost: number; never_arrived: number; unreachable: number;
  reasons: (Shortage & { pins: number })[];
  peers: Record<string, Share | undefined>;
}

interface Peer {
  peer: string; peername: string; state: 'up' | 'away' | 'draining' | 'leaving'; clock_offset_ms: number; bytes_per_minute: number;
  version?: string; clock?: number; error?: string; away_seconds?: number; obstacles?: string[];
  statuses?: Record<string, number | undefined>;
  daemon?: { variant: string; version?: string; used?: number; free?: number; error?: string };
}

interface Overview { self: string; path: string; gateway?: string; leader?: string; pins: number; copies?: Census; peers: Peer[] }
interface Growth { seconds: number[]; pins: number[]; bytes_added: number[] }

/** Enough of a pin to act on it. */
interface PinRef { cid: string; name: string; holders: string[] }
interface PinRow extends PinRef {
  type: string; created: string; names: string[]; safety: Safety; wanted: number; moving: boolean; shortages: Shortage[];
  shard?: string; size?: number; verified_at?: string;
}

interface Pin {
  cid: string; name: string; type: string; mode: string; timestamp: string; expire_at: string;
  replication_factor_min: number; replication_factor_max: number; metadata: Record<string, string> | null;
}

interface RemovedPin { cid: string; removed_at: string; replaced_by: string | null; pin: Pin }

interface PinOnPeer {
  peer: string; error: string; status?: string; attempts?: number; next_attempt_ms?: number; size?: number; blocks?: number; fetched?: number;
  verified_at?: string; damage?: string; kept_for?: string;
}

interface PeerCopy { cid: string; name: string; damage: string; kept_for: string; since?: string }
interface PeerCopies {
  peer: string; error?: string; damaged?: number; kept?: number; leaving?: string; damaged_copies?: PeerCopy[]; kept_copies?: PeerCopy[];
  scrub?: { begun?: string; ended?: string; on_demand: boolean; visited: number; total: number; bytes: number; damaged: number };
}

interface Explanation { place: string; peers: { peer: string; allocated: boolean; objection: string }[] }
interface Balance { pins: number; bytes: number; peers: { peer: string; pins: number; bytes: number }[] }

interface MemberEvent {
  member: string; kind: string; at: string; peer?: string; status?: string; error?: string; part?: string; variant?: string; before?: string;
  cid?: string; count?: string; phase?: string; result?: string;
}

interface Part {
  name: string; type: string; serving: string; state: string; calls: number;
  variants: { name: string; bundle: string; serving: boolean; failed: boolean }[];
}

/** One request, and the same as a console command. */
interface Call { method?: string; path: string; command?: string[]; label?: string }

/** A page loads its data, and gives a function that draws it. */
type Page = (route: { id: string; params: Params }, overview: Promise<Overview>, signal: AbortSignal) => Promise<() => unknown>;

interface UploadEntry { path: string; file?: File }
interface Upload { name: string; total: number; sent: number; seconds: number; cid?: string; error?: string; cancel?: () => void }
