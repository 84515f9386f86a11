//! Identical receipts: one student's file that was added twice, or a copy of another's work.

use super::ownership::Claim;
use super::roster::{Roster, Students};
use super::submitter::{AccountNames, Submitter};
use crate::course::Grade;
use crate::course::gradebook::first_few;
use std::collections::BTreeMap;

/// What the name of a file says about who handed it in, the best evidence first.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Sender {
    Account(Submitter),
    /// The file is named after these students of the roster.
    Listed(Students),
    Unknown,
}

impl Sender {
    fn of(claim: &Claim) -> Self {
        match &claim.account {
            Some(account) => Self::Account(account.clone()),
            None if claim.senders.is_empty() => Self::Unknown,
            None => Self::Listed(claim.senders.clone()),
        }
    }
}

/// One grade for identical receipts, unless their files come from different students. A file from
/// an unknown sender counts as the author's, so a copy never absorbs the original.
pub(in crate::course) fn without_repeats(
    grades: &[Grade],
    roster: Option<&Roster>,
    names: &AccountNames,
) -> Vec<Grade> {
    let claims: Vec<Claim> = grades.iter().map(|grade| Claim::of(grade, roster, names)).collect();
    let mut order: Vec<usize> = (0..grades.len()).collect();
    // The name of a copy is the longer one, as in `receipt (1).txt`.
    order.sort_by_cached_key(|&index| {
        let file = &grades[index].file;
        (Sender::of(&claims[index]), file.len(), file)
    });
    let (mut kept, mut positions) = (BTreeMap::<usize, Grade>::new(), BTreeMap::new());
    for index in order {
        let (grade, claim) = (&grades[index], &claims[index]);
        let key = |sender: Sender| (grade.receipt(), sender);
        if let Some(first) = positions.get(&key(Sender::of(claim))).and_then(|it| kept.get_mut(it))
        {
            first.sources.extend_from_slice(&grade.sources);
            continue;
        }
        let listed = (!claim.senders.is_empty()).then(|| Sender::Listed(claim.senders.clone()));
        let unknown = claim.is_from_author(roster).then_some(Sender::Unknown);
        for sender in [Some(Sender::of(claim)), listed, unknown].into_iter().flatten() {
            positions.entry(key(sender)).or_insert(index);
        }
        kept.insert(index, grade.clone());
    }
    kept.into_values().collect()
}

/// Flags the grades whose sender has handed in the very receipt of another student. It needs no
/// student id, so it also finds the copies in a course without problems.
pub(in crate::course) fn flag_copies(
    grades: &mut [Grade],
    roster: Option<&Roster>,
    names: &AccountNames,
) {
    let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, grade) in grades.iter().enumerate() {
        groups.entry(grade.receipt()).or_default().push(index);
    }
    let groups: Vec<Vec<usize>> = groups.into_values().filter(|group| group.len() > 1).collect();
    for group in &groups {
        for &index in group {
            let grade = &grades[index];
            if grade.is_flagged || Claim::of(grade, roster, names).is_from_author(roster) {
                continue;
            }
            let others = group.iter().filter(|other| **other != index);
            let files = first_few(others.map(|other| grades[*other].file.as_str()));
            let note =
                format!("Another student's file is the same: {}.", files.unwrap_or_default());
            grades[index].flag(&note);
        }
    }
}
