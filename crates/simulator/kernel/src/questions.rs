//! The questions that a protocol offers to the exhaustive search: see `docs/search.md`.

use crate::Knob;

/// Whether any run within small bounds violates a property. Its texts are in `questions.ftl`.
#[derive(Clone, Copy, Debug)]
pub struct Question {
    /// Its name in the terminal and in the ids of its texts.
    pub id: &'static str,
    /// The ids of the properties that it asks about.
    pub properties: &'static [&'static str],
    /// The knobs that the user can adjust, with ranges that are small enough for a search.
    pub sizes: &'static [Knob],
    /// The values of other knobs.
    pub knobs: &'static [(&'static str, u64)],
    /// The ids of the timers that may run out. The others never do.
    pub timers: &'static [&'static str],
    /// The requests that clients make, in this order, each as the JSON of a scenario.
    pub requests: &'static [(Recipient, &'static str)],
    /// The rules that the user can switch off.
    pub rules: &'static [Rule],
    /// The default model of the network.
    pub network: Network,
    /// The default budgets.
    pub budgets: Budgets,
}

/// The orders in which messages may arrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Network {
    /// Any message in flight may arrive next, or never.
    AnyOrder,
    /// Messages arrive in the order of sending, except for [`Budgets::delays`] that arrive at any
    /// later time, or never (Emmi, Qadeer and Rakamarić, “Delay-bounded scheduling”, 2011).
    InOrder,
}

/// How often something may happen in one run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Budgets {
    /// A timer runs out.
    pub timeouts: u8,
    /// A node crashes and restarts.
    pub crashes: u8,
    /// A message is duplicated.
    pub duplicates: u8,
    /// A message is overtaken, with [`Network::InOrder`].
    pub delays: u8,
    /// A client makes the next request of the list.
    pub requests: u8,
}

/// The nodes to which a request may go.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Recipient {
    /// The search tries each node.
    AnyNode,
    /// The member of this class and rank. If there is none, the request is left out.
    Member(&'static str, u32),
}

/// A rule of the protocol that can be switched off.
#[derive(Clone, Copy, Debug)]
pub struct Rule {
    /// The switch that breaks it.
    pub knob: &'static str,
    /// The values that other knobs need for the switch to have an effect.
    pub needs: &'static [(&'static str, u64)],
}

impl Budgets {
    /// A budget of this size or more is never used up.
    pub const UNLIMITED: u8 = 15;
}

impl Rule {
    /// The rule that this switch breaks.
    #[must_use]
    pub const fn broken_by(knob: &'static str) -> Self {
        Self { knob, needs: &[] }
    }

    /// Sets the knobs that change together with the switch.
    #[must_use]
    pub const fn needs(self, needs: &'static [(&'static str, u64)]) -> Self {
        Self { needs, ..self }
    }
}

impl Question {
    /// A question about every order of messages, without timeouts, crashes or duplicates.
    #[must_use]
    pub const fn new(id: &'static str, properties: &'static [&'static str]) -> Self {
        let requests = Budgets::UNLIMITED;
        Self {
            id,
            properties,
            sizes: &[],
            knobs: &[],
            timers: &[],
            requests: &[],
            rules: &[],
            network: Network::AnyOrder,
            budgets: Budgets { timeouts: 0, crashes: 0, duplicates: 0, delays: 2, requests },
        }
    }

    /// Lets the user adjust these knobs.
    #[must_use]
    pub const fn sizes(self, sizes: &'static [Knob]) -> Self {
        Self { sizes, ..self }
    }

    /// Fixes these knobs.
    #[must_use]
    pub const fn knobs(self, knobs: &'static [(&'static str, u64)]) -> Self {
        Self { knobs, ..self }
    }

    /// Lets these timers run out, by default so many times in all.
    #[must_use]
    pub const fn timeouts(self, timeouts: u8, timers: &'static [&'static str]) -> Self {
        Self { timers, budgets: Budgets { timeouts, ..self.budgets }, ..self }
    }

    /// Lets clients make these requests.
    #[must_use]
    pub const fn requests(self, requests: &'static [(Recipient, &'static str)]) -> Self {
        Self { requests, ..self }
    }

    /// Lets the user choose how many of the requests are made, with this default.
    #[must_use]
    pub const fn first_requests(self, requests: u8) -> Self {
        Self { budgets: Budgets { requests, ..self.budgets }, ..self }
    }

    /// Allows so many crashes by default.
    #[must_use]
    pub const fn crashes(self, crashes: u8) -> Self {
        Self { budgets: Budgets { crashes, ..self.budgets }, ..self }
    }

    /// Allows so many duplicates by default.
    #[must_use]
    pub const fn duplicates(self, duplicates: u8) -> Self {
        Self { budgets: Budgets { duplicates, ..self.budgets }, ..self }
    }

    /// Delivers all but so many messages in order by default, where any order is too much work.
    #[must_use]
    pub const fn in_order(self, delays: u8) -> Self {
        Self { network: Network::InOrder, budgets: Budgets { delays, ..self.budgets }, ..self }
    }

    /// Offers these rules. Without any one of them, the default bounds must contain a violation.
    #[must_use]
    pub const fn rules(self, rules: &'static [Rule]) -> Self {
        Self { rules, ..self }
    }
}
