//! Unknown names: an error lists the names that exist, the nearest first.

/// How many characters a list of names has at most.
const LIST_CHARS_MAX: usize = 300;

/// These names as a list: first those that begin with `wanted`, then those that differ least from
/// it.
#[must_use]
pub fn nearest_first<T: AsRef<str>>(wanted: &str, known: &[T]) -> String {
    // A long text is near to no name, and comparing it would take long.
    let wanted: String = wanted.chars().take(40).collect();
    let mut names: Vec<&str> = known.iter().map(AsRef::as_ref).collect();
    super::sort::sort_by_rank(&mut names, |name| {
        (u64::from(!name.starts_with(&wanted)) << 32) + distance(&wanted, name) as u64
    });
    let mut list = String::new();
    for (place, name) in names.iter().enumerate() {
        if list.len() + name.len() > LIST_CHARS_MAX {
            return format!("{list} and {} more", names.len() - place);
        }
        list.push_str(if place == 0 { "" } else { ", " });
        list.push_str(name);
    }
    list
}

/// How many letters must be inserted, deleted, replaced or swapped with the next to turn one text
/// into the other ("optimal string alignment").
pub(crate) fn distance(one: &str, other: &str) -> usize {
    let (one, other): (Vec<char>, Vec<char>) = (one.chars().collect(), other.chars().collect());
    let mut rows = vec![vec![0; other.len() + 1]; one.len() + 1];
    for i in 0..=one.len() {
        for j in 0..=other.len() {
            if i == 0 || j == 0 {
                rows[i][j] = i + j;
                continue;
            }
            let replaced = rows[i - 1][j - 1] + usize::from(one[i - 1] != other[j - 1]);
            let mut least = replaced.min(rows[i - 1][j] + 1).min(rows[i][j - 1] + 1);
            if i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1] {
                least = least.min(rows[i - 2][j - 2] + 1);
            }
            rows[i][j] = least;
        }
    }
    rows[one.len()][other.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_name_comes_first() {
        let known = ["events", "messages", "lost", "ballots"];
        assert_eq!(nearest_first("balots", &known), "ballots, lost, events, messages");
        assert_eq!(nearest_first("lsot", &known), "lost, ballots, events, messages");
        assert_eq!(nearest_first("me", &known), "messages, lost, events, ballots");
        assert_eq!(distance("elections", "election"), 1);
        assert_eq!(distance("crahs", "crash"), 1);
        assert_eq!(distance("", "crash"), 5);
    }

    #[test]
    fn a_long_list_is_cut_and_says_so() {
        let known: Vec<String> = (100..200).map(|number| format!("name_{number}")).collect();
        let list = nearest_first("name_100", &known);
        assert!(list.starts_with("name_100, ") && list.ends_with(" more"), "{list}");
        assert!(list.len() < LIST_CHARS_MAX + 20, "{list}");
    }
}
