//! Knobs that are declared on the fields of a struct, and the lists that follow from them.

use crate::{Knob, ProtocolConfig, Span};

/// A struct whose fields are read from knobs. It is derived, and [`crate::derived_knobs!`] makes
/// the items of a [`ProtocolConfig`] from it.
pub trait KnobSet: Sized {
    /// All knobs, in their order.
    const DECLARED: &'static [KnobDeclaration];
    /// The knobs that come first in [`ProtocolConfig::RANDOMIZED`]. Without values they have those
    /// of their declaration.
    const RANDOM_FIRST: &'static [KnobValues];
    /// The same for [`ProtocolConfig::EXTREMES`].
    const EXTREME_FIRST: &'static [KnobValues];

    /// Reads the first values, one for each knob.
    fn read(values: &[u64]) -> Result<Self, &'static str>;
}

/// An enum of which a knob chooses a variant. It is derived.
pub trait Choice: Sized {
    /// The names of the variants in scenarios. The place of a name is its number.
    const NAMES: &'static [&'static str];

    /// The variant with this number; the last one for any larger number.
    fn from_number(number: u64) -> Self;
}

/// The items of [`ProtocolConfig`] that follow from a derived [`KnobSet`]: `KNOBS`, `CHOICES`,
/// `RANDOMIZED`, `EXTREMES` and `from_values`. It stands inside the `impl`. With
/// `rule_changes = Inner`, the knobs of that inner struct are the `RULE_CHANGES`.
#[macro_export]
macro_rules! derived_knobs {
    (rule_changes = $changes:ty) => {
        $crate::derived_knobs!();

        const RULE_CHANGES: &'static [$crate::Knob] = &$crate::derive_support::knobs::<
            { <$changes as $crate::KnobSet>::DECLARED.len() },
        >(<$changes as $crate::KnobSet>::DECLARED);
    };
    () => {
        const KNOBS: &'static [$crate::Knob] = &$crate::derive_support::knobs::<
            { <Self as $crate::KnobSet>::DECLARED.len() },
        >(<Self as $crate::KnobSet>::DECLARED);

        const CHOICES: &'static [(&'static str, &'static [&'static str])] =
            &$crate::derive_support::choices::<
                { $crate::derive_support::choice_count(<Self as $crate::KnobSet>::DECLARED) },
            >(<Self as $crate::KnobSet>::DECLARED);

        const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
            &$crate::derive_support::Varied::random::<Self>()
                .list::<{ $crate::derive_support::Varied::random::<Self>().count() }>();

        const EXTREMES: &'static [(&'static str, &'static [u64])] =
            &$crate::derive_support::Varied::extreme::<Self>()
                .list::<{ $crate::derive_support::Varied::extreme::<Self>().count() }>();

        fn from_values(values: &[u64]) -> ::core::result::Result<Self, &'static str> {
            <Self as $crate::KnobSet>::read(values)
        }
    };
}

/// One condition of a `#[knobs(check)]`.
///
/// # Errors
/// The contradiction, with the ids of its knobs, if the condition does not hold.
pub const fn require(holds: bool, contradiction: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(contradiction) }
}

/// The id of a knob, for a table that refers to it. In a constant, a wrong id does not compile.
///
/// # Panics
/// If the configuration has no such knob.
#[must_use]
pub const fn knob_id<C: ProtocolConfig>(id: &'static str) -> &'static str {
    let mut place = 0;
    while place < C::KNOBS.len() {
        if is_same(C::KNOBS[place].id, id) {
            return id;
        }
        place += 1;
    }
    panic!("no knob has this id")
}

/// The id of a knob, and values for it.
pub type KnobValues = (&'static str, &'static [u64]);

/// All that an attribute `#[knob(…)]` says.
#[derive(Clone, Copy, Debug)]
pub struct KnobDeclaration {
    /// Its id, unit and bounds.
    pub knob: Knob,
    /// The names of its values, if it is a choice.
    pub names: &'static [&'static str],
    /// Its values in random runs.
    pub random: &'static [u64],
    /// Its values in extreme runs.
    pub extreme: &'static [u64],
}

/// What an array is filled with before its items are known.
const BLANK: KnobDeclaration =
    KnobDeclaration { knob: Knob::switch(""), names: &[], random: &[], extreme: &[] };

/// The type of a field with `#[knob(count, …)]`.
#[diagnostic::on_unimplemented(message = "a `count` is an unsigned integer, or an `Option` of one")]
pub trait FromCount {
    /// The largest value that it holds on every target.
    const MAX: u64;
    /// Converts a value that is at most [`FromCount::MAX`].
    fn from_count(count: u64) -> Self;
}

macro_rules! from_count {
    ($($integer:ty => $max:expr),+) => {$(
        impl FromCount for $integer {
            const MAX: u64 = $max as u64;

            fn from_count(count: u64) -> Self {
                Self::try_from(count).unwrap_or(Self::MAX)
            }
        }
    )+};
}

from_count!(u8 => u8::MAX, u16 => u16::MAX, u32 => u32::MAX, usize => u32::MAX, u64 => u64::MAX);

impl<T: FromCount> FromCount for Option<T> {
    const MAX: u64 = T::MAX;

    fn from_count(count: u64) -> Self {
        (count != 0).then(|| T::from_count(count))
    }
}

/// The type of a field with `#[knob(millis, …)]`.
#[diagnostic::on_unimplemented(message = "`millis` are a `Span` or an `Option<Span>`")]
pub trait FromMillis {
    /// Converts a number of milliseconds.
    fn from_millis(millis: u64) -> Self;
}

impl FromMillis for Span {
    fn from_millis(millis: u64) -> Self {
        Self::millis(millis)
    }
}

impl FromMillis for Option<Span> {
    fn from_millis(millis: u64) -> Self {
        (millis != 0).then(|| Span::millis(millis))
    }
}

/// `==` for constants.
pub(crate) const fn is_same(one: &str, other: &str) -> bool {
    let (one, other) = (one.as_bytes(), other.as_bytes());
    let mut place = 0;
    while one.len() == other.len() && place < one.len() && one[place] == other[place] {
        place += 1;
    }
    place == one.len() && place == other.len()
}

/// The place of the knob with this id.
#[must_use]
pub const fn find(declared: &[KnobDeclaration], id: &str) -> Option<usize> {
    let mut place = 0;
    while place < declared.len() {
        if is_same(declared[place].knob.id, id) {
            return Some(place);
        }
        place += 1;
    }
    None
}

const fn has(list: &[KnobValues], id: &str) -> bool {
    let mut place = 0;
    while place < list.len() && !is_same(list[place].0, id) {
        place += 1;
    }
    place < list.len()
}

/// The knobs of a struct and of its inner structs in one list.
#[must_use]
pub const fn concat<const N: usize>(parts: &[&[KnobDeclaration]]) -> [KnobDeclaration; N] {
    let (mut all, mut count, mut part) = ([BLANK; N], 0, 0);
    while part < parts.len() {
        let (start, mut place) = (count, 0);
        while place < parts[part].len() {
            let next = parts[part][place];
            assert!(find(all.split_at(start).0, next.knob.id).is_none(), "two knobs have one id");
            all[count] = next;
            (count, place) = (count + 1, place + 1);
        }
        part += 1;
    }
    all
}

/// The knobs of `first` in their order, then the others in theirs.
#[must_use]
pub const fn reorder<const N: usize>(
    declared: &[KnobDeclaration],
    first: &[KnobValues],
) -> [KnobDeclaration; N] {
    let (mut all, mut count, mut place) = ([BLANK; N], 0, 0);
    while count < first.len() {
        all[count] = declared[find(declared, first[count].0).expect("no knob has this id")];
        count += 1;
    }
    while place < N {
        if !has(first, declared[place].knob.id) {
            all[count] = declared[place];
            count += 1;
        }
        place += 1;
    }
    all
}

/// For each knob of `declared`, its place in `reordered`.
#[must_use]
pub const fn places<const N: usize>(
    declared: &[KnobDeclaration],
    reordered: &[KnobDeclaration],
) -> [usize; N] {
    let (mut places, mut place) = ([0; N], 0);
    while place < N {
        places[place] = find(reordered, declared[place].knob.id).expect("both have all knobs");
        place += 1;
    }
    places
}

/// [`ProtocolConfig::KNOBS`].
#[must_use]
pub const fn knobs<const N: usize>(declared: &[KnobDeclaration]) -> [Knob; N] {
    let (mut knobs, mut place) = ([BLANK.knob; N], 0);
    while place < N {
        knobs[place] = declared[place].knob;
        place += 1;
    }
    knobs
}

/// The length of [`choices`].
#[must_use]
pub const fn choice_count(mut declared: &[KnobDeclaration]) -> usize {
    let mut count = 0;
    while let [next, rest @ ..] = declared {
        (count, declared) = (count + !next.names.is_empty() as usize, rest);
    }
    count
}

/// [`ProtocolConfig::CHOICES`].
#[must_use]
pub const fn choices<const N: usize>(
    mut declared: &[KnobDeclaration],
) -> [(&'static str, &'static [&'static str]); N] {
    let (mut choices, mut count) = ([("", BLANK.names); N], 0);
    while let [next, rest @ ..] = declared {
        if !next.names.is_empty() {
            choices[count] = (next.knob.id, next.names);
            count += 1;
        }
        declared = rest;
    }
    choices
}

/// The knobs that random runs vary, or those that extreme runs vary.
#[derive(Clone, Copy, Debug)]
pub struct Varied {
    declared: &'static [KnobDeclaration],
    first: &'static [KnobValues],
    is_extreme: bool,
}

impl Varied {
    /// For [`ProtocolConfig::RANDOMIZED`].
    #[must_use]
    pub const fn random<K: KnobSet>() -> Self {
        Self { declared: K::DECLARED, first: K::RANDOM_FIRST, is_extreme: false }
    }

    /// For [`ProtocolConfig::EXTREMES`].
    #[must_use]
    pub const fn extreme<K: KnobSet>() -> Self {
        Self { declared: K::DECLARED, first: K::EXTREME_FIRST, is_extreme: true }
    }

    /// The length of [`Varied::list`].
    #[must_use]
    pub const fn count(self) -> usize {
        let (mut count, mut place) = (self.first.len(), 0);
        while place < self.declared.len() {
            count += self.follows(place) as usize;
            place += 1;
        }
        count
    }

    /// The knobs that come first, then the others that have values.
    #[must_use]
    pub const fn list<const N: usize>(self) -> [KnobValues; N] {
        let (mut list, mut count, mut place) = ([("", BLANK.random); N], 0, 0);
        while count < self.first.len() {
            let (id, written) = self.first[count];
            let at = find(self.declared, id).expect("no knob has this id");
            let values = if written.is_empty() { self.values(at) } else { written };
            assert!(!values.is_empty(), "a knob that is listed has no values for such runs");
            let (knob, mut unchecked) = (self.declared[at].knob, written);
            while let [value, rest @ ..] = unchecked {
                assert!(knob.min <= *value && *value <= knob.max, "a value is outside its range");
                unchecked = rest;
            }
            list[count] = (id, values);
            count += 1;
        }
        while place < self.declared.len() {
            if self.follows(place) {
                list[count] = (self.declared[place].knob.id, self.values(place));
                count += 1;
            }
            place += 1;
        }
        list
    }

    const fn values(self, place: usize) -> &'static [u64] {
        if self.is_extreme { self.declared[place].extreme } else { self.declared[place].random }
    }

    /// Whether this knob is varied, and not among the first.
    const fn follows(self, place: usize) -> bool {
        !self.values(place).is_empty() && !has(self.first, self.declared[place].knob.id)
    }
}
