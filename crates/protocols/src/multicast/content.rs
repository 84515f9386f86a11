//! What messages to the group say: posts in a chat, and changes to an account of which each server
//! has a copy.

use crate::shared::consensus::ballot::Decree;
use alloc::vec::Vec;
use faultline_kernel::{ProtocolRequest, ShortText};
use serde::{Deserialize, Serialize};

/// What is on the account at first.
pub(super) const FIRST_BALANCE: u64 = 1_000;

/// What a client wants to tell the group.
///
/// A scenario writes `{ post = "Tea?" }`, `{ deposit = 100 }` or `{ interest = 10 }`.
#[derive(
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Debug,
    Serialize,
    Deserialize,
    ProtocolRequest,
)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample = |number| Self::Post { post: Decree::post(number) }, examples)]
pub enum Content {
    /// A post in the chat.
    #[request(fields(text = post))]
    Post {
        /// Its text.
        post: Decree,
    },
    /// Money is added to the account.
    #[request(fields(amount = deposit))]
    Deposit {
        /// So much.
        deposit: u32,
    },
    /// Interest is added to the account.
    #[request(fields(percent = interest))]
    Interest {
        /// So many percent of the balance.
        interest: u32,
    },
}

impl Content {
    /// The balance after it; `None` if the account was never used.
    pub(super) fn apply(self, balance: Option<u64>) -> Option<u64> {
        let before = balance.unwrap_or(FIRST_BALANCE);
        match self {
            Self::Post { .. } => balance,
            Self::Deposit { deposit } => Some(before.saturating_add(deposit.into())),
            Self::Interest { interest } => {
                let added = before.saturating_mul(interest.into()) / 100;
                Some(before.saturating_add(added))
            }
        }
    }

    /// In a few characters.
    pub(super) fn label(self) -> ShortText {
        match self {
            Self::Post { post } => post.label(),
            Self::Deposit { deposit } => ShortText::format(format_args!("+{deposit}")),
            Self::Interest { interest } => ShortText::format(format_args!("+{interest}%")),
        }
    }
}

fn examples() -> Vec<Content> {
    Vec::from([
        Content::sample(0),
        Content::Deposit { deposit: 100 },
        Content::Interest { interest: 10 },
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_of_a_deposit_and_interest_matters() {
        let (deposit, interest) =
            (Content::Deposit { deposit: 100 }, Content::Interest { interest: 10 });
        assert_eq!(interest.apply(deposit.apply(None)), Some(1_210));
        assert_eq!(deposit.apply(interest.apply(None)), Some(1_200));
        assert_eq!(Content::sample(0).apply(None), None);
    }
}
