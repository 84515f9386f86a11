//! Decides whether a receipt was made for the id of the student who handed it in.
//!
//! The name and the id inside a receipt are only claims. Points are taken away only on the evidence
//! of the roster or of the platform's file names, so no student can cost another one points.

use super::name::Name;
use super::roster::{Roster, Students};
use super::submitter::{AccountNames, Submitter};
use crate::course::gradebook::first_few;
use crate::course::{Grade, StudentId};
use std::collections::{BTreeMap, BTreeSet};

/// What a receipt and its file say about its owner.
pub(super) struct Claim {
    /// The canonical id for which the receipt was made; empty if it has none.
    id: String,
    typed_name: Name,
    pub(super) account: Option<Submitter>,
    /// The students of the roster who may have handed in the file.
    pub(super) senders: Students,
    /// Those who have the id.
    holders: Students,
}

enum Verdict {
    Accepted,
    /// The teacher should look at it, for the reason in this sentence.
    Doubtful(String),
    /// It was made for another id. The text ends the sentence that names the id.
    Foreign(String),
}

/// What all files of a class say together.
struct Class<'a> {
    roster: Option<&'a Roster>,
    /// For each id, the account that owns it, according to its file name or to the roster.
    confirmed: BTreeMap<&'a str, &'a Submitter>,
    /// For each id and typed name, the account of that name that handed in such a receipt.
    originals: BTreeMap<(&'a str, Option<String>), &'a Submitter>,
    /// Whether the class was evidently told to use the ids that the file names have.
    uses_ids_of_files: bool,
}

/// Names the student of each grade, flags doubtful ones, and takes the points for problems from
/// those that were made for another id.
pub(in crate::course) fn check_owners(
    grades: &mut [Grade],
    roster: Option<&Roster>,
    names: &AccountNames,
) {
    let claims: Vec<Claim> = grades.iter().map(|grade| Claim::of(grade, roster, names)).collect();
    let class = Class::of(&claims, roster);
    let mut by_id: BTreeMap<&str, (Vec<usize>, Vec<usize>)> = BTreeMap::new();
    for (place, (grade, claim)) in grades.iter_mut().zip(&claims).enumerate() {
        grade.place_in_roster = roster.and_then(|roster| claim.student_in(roster));
        // A list of ids cannot name anyone: a copy would appear under the id that was copied.
        let names = roster.filter(|roster| roster.has_names());
        let listed = names.zip(grade.place_in_roster).map(|(all, it)| all.students()[it].clone());
        grade.student = listed.or_else(|| claim.account.as_ref().map(Submitter::label));
        let listed_id = roster.zip(grade.place_in_roster).and_then(|(all, it)| all.id_of(it));
        grade.own_id = listed_id.clone().or_else(|| Some(grade.id.as_ref()?.as_str().to_owned()));
        if claim.id.is_empty() {
            continue;
        }
        let (counted, copies) = by_id.entry(&claim.id).or_default();
        match class.verdict(claim) {
            Verdict::Accepted => counted.push(place),
            Verdict::Doubtful(note) => {
                grade.flag(&note);
                counted.push(place);
            }
            Verdict::Foreign(reason) => {
                grade.void_problems(&reason);
                grade.own_id = listed_id;
                // A copy must not appear as a second receipt of its author.
                if grade.place_in_roster.is_some_and(|it| claim.holders.contains(&it)) {
                    (grade.own_id, grade.place_in_roster) = (None, None);
                    grade.student = claim.account.as_ref().map(Submitter::label);
                }
                copies.push(place);
            }
        }
    }
    let files: Vec<String> = grades.iter().map(|grade| grade.file.clone()).collect();
    for (counted, copies) in by_id.values() {
        for &place in counted {
            let is_rival = |it: &&usize| **it != place && !claims[**it].is_from(&claims[place]);
            let file = |other: &usize| files[*other].as_str();
            if let Some(others) = first_few(counted.iter().filter(is_rival).map(file)) {
                grades[place].flag(&format!("The same student id is in {others}."));
            }
            let copied = first_few(copies.iter().map(file));
            let note = copied.map(|files| format!("Someone else used this id in {files}."));
            grades[place].notes.extend(note);
        }
    }
}

impl Claim {
    pub(super) fn of(grade: &Grade, roster: Option<&Roster>, names: &AccountNames) -> Self {
        let id = grade.id.as_ref().map(StudentId::canonical).unwrap_or_default();
        let mut account = Submitter::of_file(&grade.file);
        if let Some(account) = &mut account
            && let Some(name) = names.get(&account.logins)
        {
            account.name.clone_from(name);
        }
        let senders = match (roster, &account) {
            (Some(roster), Some(account)) => roster.with_account(account, &id),
            (Some(roster), None) => roster.in_path(&grade.file),
            (None, _) => Students::new(),
        };
        let holders = roster.map(|roster| roster.with_id(&id)).unwrap_or_default();
        Self { id, typed_name: Name::new(&grade.name), account, senders, holders }
    }

    /// Whether the receipt has the id or the name of its sender, or the sender is unknown.
    pub(super) fn is_from_author(&self, roster: Option<&Roster>) -> bool {
        let named = roster.map(|roster| roster.with_name(&self.typed_name)).unwrap_or_default();
        let is_listed = !self.senders.is_disjoint(&(&named | &self.holders));
        let is_account = |account: &Submitter| {
            account.ids.contains(&self.id) || self.typed_name.is_same(&Name::new(&account.name))
        };
        is_listed || self.account.as_ref().map_or(self.senders.is_empty(), is_account)
    }

    /// The student who gets the grade.
    fn student_in(&self, roster: &Roster) -> Option<usize> {
        let candidates = match &self.account {
            _ if !self.senders.is_empty() => self.senders.clone(),
            Some(account) if roster.has_names() && !account.name.is_empty() => return None,
            _ => roster.with_name(&self.typed_name),
        };
        let holder = candidates.intersection(&self.holders).next();
        match candidates.len() {
            0 => self.holders.first().copied(),
            1 => candidates.first().copied(),
            // Only the id can tell namesakes apart.
            _ => holder.copied(),
        }
    }

    /// Whether the roster lists the student, but has a gap where the id belongs.
    fn is_in_gap_of(&self, roster: &Roster) -> bool {
        let name = self.account.as_ref().map(|account| Name::new(&account.name));
        match self.student_in(roster) {
            Some(student) => roster.id_of(student).is_none(),
            None => roster.lists_without_id(name.as_ref().unwrap_or(&self.typed_name)),
        }
    }

    /// Whether the same account handed in both files.
    fn is_from(&self, other: &Self) -> bool {
        self.account.is_some() && self.account == other.account
    }

    fn id_and_name(&self) -> (&str, Option<String>) {
        (&self.id, self.typed_name.spellings().min())
    }
}

impl<'a> Class<'a> {
    fn of(claims: &'a [Claim], roster: Option<&'a Roster>) -> Self {
        let (mut confirmed, mut originals) = (BTreeMap::new(), BTreeMap::new());
        let mut accounts = BTreeSet::new();
        for claim in claims.iter().filter(|claim| !claim.id.is_empty()) {
            let Some(account) = &claim.account else { continue };
            accounts.insert(account);
            if account.ids.contains(&claim.id) {
                confirmed.insert(claim.id.as_str(), account);
            }
            if claim.typed_name.is_same(&Name::new(&account.name)) {
                originals.insert(claim.id_and_name(), account);
            }
        }
        let confirming: BTreeSet<&Submitter> = confirmed.values().copied().collect();
        let uses_ids_of_files = 2 * confirming.len() > accounts.len();
        for claim in claims.iter().filter(|claim| !claim.senders.is_disjoint(&claim.holders)) {
            confirmed.extend(claim.account.as_ref().map(|account| (claim.id.as_str(), account)));
        }
        Self { roster, confirmed, originals, uses_ids_of_files }
    }

    fn verdict(&self, claim: &Claim) -> Verdict {
        let Some(roster) = self.roster else { return self.by_file_name(claim) };
        let Some(holder) = claim.holders.first() else {
            if claim.is_in_gap_of(roster) {
                return Verdict::Doubtful("The roster has no id for this student.".to_owned());
            }
            return Verdict::Foreign("which is not in the roster".to_owned());
        };
        let is_sender_known = !claim.senders.is_empty();
        let named = match is_sender_known {
            true => claim.senders.clone(),
            false => roster.with_name(&claim.typed_name),
        };
        if !named.is_empty() && named.is_disjoint(&claim.holders) {
            return Verdict::Foreign(format!("which belongs to {}", roster.students()[*holder]));
        }
        match (self.by_file_name(claim), &claim.account) {
            _ if is_sender_known => Verdict::Accepted,
            (Verdict::Accepted, Some(account)) if claim.student_in(roster).is_none() => {
                Verdict::Doubtful(format!(
                    "{} handed it in, but was not found in the roster.",
                    account.label()
                ))
            }
            (verdict, _) => verdict,
        }
    }

    fn by_file_name(&self, claim: &Claim) -> Verdict {
        let Some(account) = claim.account.as_ref().filter(|it| !it.ids.contains(&claim.id)) else {
            return Verdict::Accepted;
        };
        let name = Name::new(&account.name);
        let original = self.originals.get(&claim.id_and_name()).copied();
        let original = original.filter(|_| !claim.typed_name.is_same(&name));
        if let Some(owner) = self.confirmed.get(claim.id.as_str()).copied().or(original) {
            Verdict::Foreign(format!("which belongs to {}", owner.label()))
        } else if self.uses_ids_of_files {
            Verdict::Foreign("which is not the one in the name of its file".to_owned())
        } else if claim.typed_name.is_unrelated(&name) {
            Verdict::Doubtful(format!("{} handed it in, but it has another name.", account.label()))
        } else {
            Verdict::Accepted
        }
    }
}
