//! The derives, with the reference of their attributes.

/// Declares knobs on the fields of a struct. [`crate::derived_knobs!`] makes a configuration of it.
///
/// ```
/// use faultline_kernel::{Choice, KnobSet, NodeSpec, ProtocolConfig, Span, derived_knobs, require};
///
/// #[derive(KnobSet)]
/// #[knobs(check)]
/// struct Config {
///     #[knob(count, 2..=9, default = 3, random = [3, 5], extreme = [2])]
///     nodes: u32,
///     #[knob(count, 0..=9, default = 0)]
///     #[computed(if quorum == 0 { nodes / 2 + 1 } else { quorum })]
///     quorum: u32,
///     #[knob(millis, 0..=60_000, default = 100)]
///     timeout: Option<Span>,
///     #[knob(choice, default = TokenRing)]
///     algorithm: Algorithm,
///     #[knob(breaks = "one-at-a-time")]
///     skip_vote: bool,
/// }
///
/// #[derive(Choice, PartialEq)]
/// enum Algorithm {
///     Coordinator,
///     TokenRing,
/// }
///
/// fn check(config: &Config) -> Result<(), &'static str> {
///     require(config.quorum <= config.nodes, "quorum is above nodes")
/// }
///
/// impl ProtocolConfig for Config {
///     derived_knobs!();
///
///     fn members(&self) -> Vec<NodeSpec> {
///         NodeSpec::peers(self.nodes, "node")
///     }
/// }
///
/// assert_eq!(Config::KNOBS[2].id, "timeout_ms");
/// assert_eq!(Config::CHOICES, [("algorithm", &["coordinator", "token-ring"][..])]);
/// let config = Config::from_values(&Config::defaults()).unwrap();
/// assert!(config.quorum == 2 && config.algorithm == Algorithm::TokenRing);
/// assert_eq!(Config::from_values(&[3, 4, 0, 0, 0]).err(), Some("quorum is above nodes"));
/// ```
///
/// # `#[knob(…)]` on a field
///
/// | kind | type of the field | needs |
/// |---|---|---|
/// | `count` | an unsigned integer, or an `Option` of one: `None` for 0 | range, `default` |
/// | `millis` | [`crate::Span`], or an `Option` of it: `None` for 0 | range, `default` |
/// | `switch` | `bool` | |
/// | `breaks = ID` | `bool`: a switch for a bug that violates the property with this id | |
/// | `choice` | an enum that derives [`crate::Choice`] | |
/// | `flatten` | a struct that derives `KnobSet`: its knobs stand here | no other key |
///
/// | key | meaning |
/// |---|---|
/// | `1..=9` | The range. Here and in values, constants may stand for numbers. |
/// | `default = 3` | Without it a switch is `false`, and a choice its first variant. |
/// | `id = "patience_ms"` | Its key in scenarios. Without it: the field, and `_ms` for `millis`. |
/// | `random = [3, 5]` | Its values in [`crate::ProtocolConfig::RANDOMIZED`]. |
/// | `extreme = [2]` | Its values in [`crate::ProtocolConfig::EXTREMES`]. |
/// | `max_in_swarm = 1_000` | A larger maximum in a swarm. |
/// | `names = ["a", "b"]` | The names of a choice, in place of those of a shared enum. |
///
/// The label of a knob is `knob-<id>` in the protocol's texts; that of a choice may end with
/// words for its values, as in `(0: ring, 1: bully)`. `n` in a link sets the first knob.
///
/// # `#[computed(…)]` on a field
///
/// The field is the value of an expression, and has any number of `#[knob(…)]`, or none. In the
/// expression each knob that is declared on a field of this struct is a variable with the name of
/// its id: a `u32`, a `Span`, a `bool` or the enum. `?` refuses the values with a `&'static str`.
///
/// # `#[knobs(…)]` on the struct
///
/// | key | meaning |
/// |---|---|
/// | `check`, `check = f` | A `fn(&Self) -> Result<(), &'static str>` for contradictions. |
/// | `order(b, a)` | These knobs come first. The others follow in the order of the fields. |
/// | `random(b, a = [1, 2])` | These come first in `RANDOMIZED`; `a` gets other values there. |
/// | `extreme(b, a = [1, 2])` | The same for `EXTREMES`. |
///
/// Random runs draw the knobs in the order of these lists, and drop a value that contradicts
/// earlier ones. So the order decides which run a seed gives.
///
/// # Errors
///
/// A value outside its range does not compile, also where the range ends in a constant:
///
/// ```compile_fail,E0080
/// const NODES_MAX: u32 = 9;
/// #[derive(faultline_kernel::KnobSet)]
/// struct Config {
///     #[knob(count, 2..=NODES_MAX, default = 10)]
///     nodes: u32,
/// }
/// ```
///
/// Nor does a misspelt id:
///
/// ```compile_fail,E0080
/// #[derive(faultline_kernel::KnobSet)]
/// #[knobs(random(node))]
/// struct Config {
///     #[knob(count, 2..=9, default = 3, random = [2, 3])]
///     nodes: u32,
/// }
/// ```
///
/// Nor a field whose type does not fit its unit:
///
/// ```compile_fail,E0277
/// #[derive(faultline_kernel::KnobSet)]
/// struct Config {
///     #[knob(millis, 1..=9, default = 3)]
///     timeout: u32,
/// }
/// ```
pub use faultline_derive::KnobSet;

/// Makes an enum without fields the type of a `#[knob(choice)]`.
///
/// The name of a variant in scenarios is its own in kebab case, unless it has
/// `#[choice(name = "…")]`. Its number is its place. Files have the names and links the numbers, so
/// neither may change.
///
/// ```
/// use faultline_kernel::Choice;
///
/// #[derive(Choice)]
/// enum Order {
///     #[choice(name = "wall")]
///     WallClock,
///     VectorClock,
/// }
///
/// assert_eq!(Order::NAMES, ["wall", "vector-clock"]);
/// assert!(matches!(Order::from_number(1), Order::VectorClock));
/// ```
pub use faultline_derive::Choice;

/// Declares the kinds of messages on their variants, or on a struct.
///
/// ```
/// use faultline_kernel::{ProtocolMessage, Value};
///
/// #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, ProtocolMessage)]
/// enum Message {
///     #[message(Diamond, 'V', Request)]
///     RequestVote { term: u32, last_index: u64 },
///     #[message(Diamond, 'V', Reply, when = { granted: true, .. }, fields(term))]
///     #[message(Diamond, 'V', Refusal, id = "vote-refused")]
///     Vote { term: u32, granted: bool },
///     #[message(Round, 'H', Request, routine, fields(entries = _0.len() as u64))]
///     Heartbeat(Vec<u32>),
/// }
///
/// let refused = Message::Vote { term: 2, granted: false };
/// assert_eq!(Message::KINDS[usize::from(refused.kind())].id, "vote-refused");
/// assert_eq!(refused.view(), [("term", Value::Number(2))]);
/// assert_eq!(Message::RequestVote { term: 2, last_index: 7 }.view()[1].0, "last-index");
/// ```
///
/// # `#[message(…)]` on a variant
///
/// Each attribute is one kind. Its name is `message-<id>` in the protocol's texts, and the label of
/// a field `field-<label>`.
///
/// | key | meaning |
/// |---|---|
/// | `Diamond` | Required: its [`crate::MessageShape`]. |
/// | `'V'` | Required: its letter. |
/// | `Request` | Required: its [`crate::ExchangeRole`]. |
/// | `routine` | It is repeated without news, as a heartbeat is. |
/// | `fields(a, b = expression, ..pairs)` | What it shows. Without it: all its named fields. |
/// | `id = "alive"` | Without it: the name of the variant in kebab case. |
/// | `when = { yes: true, .. }` | For one of a variant's kinds: a pattern, with any guard. |
/// | `same_as = Publish` | It is of the first kind of this earlier variant. |
/// | `row = 3` | Its number. Without it kinds are numbered in their order. |
///
/// In `fields` an expression sees references to the fields, those of a tuple as `_0`, `_1`, and
/// gives anything that converts to a [`crate::Value`]. A label is written in kebab case. `..pairs`
/// adds what an iterator of labels and values gives. One `fields` holds for all kinds of a variant;
/// if each kind has its own, it sees what its `when` binds.
///
/// Checksums cover the numbers of kinds: a new kind goes to the end, with `row` if need be.
///
/// # `#[message(view)]` on the type
///
/// In place of all `fields`: the function `view`, or that of `view = f`, is a
/// `fn(&Self) -> MessageView`.
///
/// # `#[message(size)]` on the type
///
/// The function `size`, or that of `size = f`, is a `fn(&Self) -> u32` that gives the size in
/// bytes.
///
/// # Errors
///
/// Every value must have a kind, and every field that is shown must exist:
///
/// ```compile_fail,E0004
/// #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, faultline_kernel::ProtocolMessage)]
/// enum Message {
///     #[message(Diamond, 'V', Reply, when = { granted: true }, fields())]
///     Vote { granted: bool },
/// }
/// ```
pub use faultline_derive::ProtocolMessage;

/// Declares the kinds of timers on their variants, or on a struct.
///
/// ```
/// use faultline_kernel::{NodeId, TimerName};
///
/// #[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
/// enum Timer {
///     Heartbeat,
///     #[timer(shown, id = "watch")]
///     Silence(NodeId),
/// }
///
/// let timer = Timer::Silence(NodeId(4));
/// assert_eq!(Timer::KINDS[usize::from(timer.kind())].id, "watch");
/// assert_eq!((Timer::from_key(timer.key()), timer.about()), (timer, Some(NodeId(4))));
/// ```
///
/// # `#[timer(…)]` on a variant
///
/// | key | meaning |
/// |---|---|
/// | `shown` | It is drawn as a countdown around the node. |
/// | `id = "watch"` | Its name is `timer-<id>`. Without it: the variant in kebab case. |
///
/// A variant may have one field: a `u32`, a [`crate::RequestId`], or the [`crate::NodeId`] that it
/// is about. The variants without a field have the first keys, and the others share the rest by
/// turns; so a field times their number must fit a `u32`.
///
/// # `#[timer(key, from_key)]` on the type
///
/// Other keys: these functions, or those of `key = f, from_key = g`, are a `fn(Self) -> u32` and
/// its inverse. Keys order the timers that run out at the same time, so they are part of a run.
///
/// A protocol without timers has [`crate::NoTimer`].
pub use faultline_derive::TimerName;

/// Declares the kinds of requests on their variants, or on a struct.
///
/// ```
/// use faultline_kernel::{ProtocolRequest, Value};
/// use serde::{Deserialize, Serialize};
///
/// #[derive(Clone, Serialize, Deserialize, ProtocolRequest)]
/// #[request(sample = |count| Self::Put { put: count })]
/// enum Request {
///     #[request(id = "write", fields(value = put))]
///     Put { put: u32 },
///     Read,
/// }
///
/// assert_eq!((Request::KINDS[0].id, Request::KINDS[0].args), ("write", &["value"][..]));
/// assert_eq!(Request::sample(7).view().args[0], Value::Number(7));
/// ```
///
/// # `#[request(…)]` on a variant
///
/// `id`, `fields`, `when`, `same_as` and `row` are as for a [`crate::ProtocolMessage`]. The
/// sentence of a request is `request-<id>` in the protocol's texts, and its fields are the
/// arguments there: at most [`crate::REQUEST_ARGS`], and no `..pairs`.
///
/// # `#[request(…)]` on the type
///
/// Each key stands for the method of its name. `sample` alone means the function `sample` beside
/// the type, and `sample = f` any function or closure.
///
/// | key | without it |
/// |---|---|
/// | `sample` | The first variant, which must have no fields. |
/// | `examples` | All variants if none has fields; otherwise the first sample. |
/// | `operation`, `for_operation`, `registration` | `None` |
///
/// Where the kinds do not follow the variants, implement the trait by hand, with `KINDS` from a
/// [`crate::table!`]. A protocol without clients has [`crate::NoRequest`].
pub use faultline_derive::ProtocolRequest;

/// Declares the kinds of answers on the variants of an enum.
///
/// ```
/// use faultline_kernel::{NodeId, Outcome, ProtocolAnswer};
///
/// #[derive(Clone, ProtocolAnswer)]
/// enum Answer {
///     #[answer(done, outcome = Found((*_0).into()))]
///     Value(u32),
///     #[answer(redirect = hint, outcome = Refused)]
///     NotLeader { hint: Option<NodeId> },
///     TimedOut,
/// }
///
/// let answer = Answer::NotLeader { hint: Some(NodeId(1)) };
/// assert_eq!((answer.redirect(), answer.outcome()), (Some(NodeId(1)), Outcome::Refused));
/// assert!(Answer::KINDS[0].done && Answer::KINDS[2].id == "timed-out");
/// ```
///
/// # `#[answer(…)]` on a variant
///
/// | key | meaning |
/// |---|---|
/// | `done` | The request is done. |
/// | `redirect = hint` | The node to ask instead: a [`crate::NodeId`], or an `Option` of one. |
/// | `outcome = Refused` | Its [`crate::Outcome`], whose variants are in scope. Else `Unknown`. |
///
/// `id`, `when`, `same_as` and `row` are as for a [`crate::ProtocolMessage`]. Its words are
/// `answer-<id>` in the protocol's texts. Expressions see references to the fields, or what `when`
/// binds.
///
/// # `#[answer(outcome)]` on the type
///
/// In place of the outcomes of all variants: the function `outcome`, or that of `outcome = f`, is a
/// `fn(&Self) -> Outcome`.
pub use faultline_derive::ProtocolAnswer;
