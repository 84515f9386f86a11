//! The bounds of a script, which keep the editor responsive whatever is typed.

use faultline_kernel::Span;

/// How many bytes a script may have.
pub const BYTES_MAX: usize = 256 << 10;
/// How many lines a script may have, without empty ones and comments.
pub const LINES_MAX: usize = 2_000;
/// How many nodes a script may have.
pub const NODES_MAX: usize = 200;
/// How many it may have after `from`: as many as the slider of a playground gives, with spares.
pub(crate) const ORIGIN_NODES_MAX: usize = 1_020;

/// How many words a line may have, unless it is a text.
pub(crate) const WORDS_MAX: usize = NODES_MAX + 20;
/// How many characters a name may have, as in any scenario.
pub(crate) const NAME_CHARS_MAX: usize = 24;
/// How many steps a story may have, and how many answers a question.
pub(crate) const STEPS_MAX: usize = 200;
pub(crate) const ANSWERS_MAX: usize = 6;
/// How many gestures a `your move` may need, and how many solutions a task may have.
pub(crate) const GESTURES_MAX: usize = 12;
pub(crate) const SOLUTIONS_MAX: usize = 4;
/// How many mistakes a task may have, how many lines say when one applies, and how many moves such
/// a line may join with `or`.
pub(crate) const MISTAKES_MAX: usize = 8;
pub(crate) const CLUES_MAX: usize = 8;
pub(crate) const ALTERNATIVES_MAX: usize = 16;
/// How many values of a knob a task can offer as buttons.
pub(crate) const CHOICES_MAX: u64 = 8;
/// How many of the values that a script requests can name messages.
pub(crate) const LABELS_MAX: usize = 128;
/// How many inputs a script may need. A scenario has space for twice as many.
pub(crate) const INPUTS_MAX: usize = 5_000;
/// After so many hops, nodes that still talk are taken to go on for ever.
pub(crate) const HOPS_MAX: u64 = 200;
/// How many rounds one line may ask for.
pub(crate) const ROUNDS_MAX: u64 = 100;
/// How long one line may wait.
pub(crate) const WAIT_MAX: Span = Span::seconds(20);
/// How long a line can make a message take, and the latest time at which it may then arrive.
pub(crate) const TRAVEL_MAX: Span = Span::seconds(20);
pub(crate) const ARRIVAL_MAX: Span = Span::seconds(3_600);
/// How long a line can make a write to disk take.
pub(crate) const DISK_MAX: Span = Span::seconds(20);
/// The latest time that `at` can name.
pub(crate) const AT_MAX: Span = Span::seconds(3_600);
/// How far a clock may be off at the start.
pub(crate) const CLOCK_OFFSET_MAX: Span = Span::seconds(60);
/// How many things a step can point at, and how many characters its callout has, as in any
/// scenario.
pub(crate) const TARGETS_MAX: usize = 6;
pub(crate) const CALLOUT_CHARS_MAX: usize = 48;
/// How many callouts a step can have, as in any scenario.
pub(crate) const CALLOUTS_MAX: usize = 3;
/// How much work a script may take. An event counts as one, and so does each look at a node or a
/// message.
pub const WORK_MAX: u64 = 200_000;
/// How much work it may take to check a reader's attempt at a task, which is done once for a move.
pub(crate) const ATTEMPT_WORK_MAX: u64 = 2_000_000;
