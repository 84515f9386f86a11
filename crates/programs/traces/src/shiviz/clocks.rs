//! Finds vector clocks in any place of a text whose layout is not known.

use std::collections::{BTreeMap, BTreeSet};

/// How many clocks at the beginning of a text are compared.
const COMPARED_MAX: usize = 20;

/// Hosts and their counts.
type Clock<'t> = Vec<(&'t str, u64)>;

/// Whether a text has something like a vector clock.
pub(crate) fn has_clock(text: &str) -> bool {
    clocks(text).next().is_some()
}

/// Whether such clocks behave as vector clocks do, however few of the lines have one: each adds one
/// event of one host, and some are concurrent. A counter or a leader's `matchIndex` never is.
pub(crate) fn has_vector_clocks(text: &str) -> bool {
    let (mut highest, mut hosts) = (BTreeMap::new(), BTreeSet::new());
    let (mut count, mut ticks, mut has_concurrency) = (0, 0, false);
    for clock in clocks(text).take(COMPARED_MAX) {
        let known = |host: &str| highest.get(host).copied().unwrap_or(0);
        let news: Clock<'_> = clock.iter().copied().filter(|it| it.1 > known(it.0)).collect();
        if let [(host, number)] = news[..]
            && number - 1 == known(host)
        {
            let covers = |(other, highest): (&&str, &u64)| {
                clock.iter().any(|(host, number)| host == other && number >= highest)
            };
            has_concurrency |= !highest.iter().all(covers);
            hosts.insert(host);
            ticks += 1;
        }
        highest.extend(news);
        count += 1;
    }
    has_concurrency && hosts.len() > 1 && 4 * ticks >= 3 * count
}

/// Each part such as `{"a":1}`, also inside a string, where its quotes are escaped.
fn clocks(text: &str) -> impl Iterator<Item = Clock<'_>> {
    text.split('{')
        .skip(1)
        .filter_map(|rest| rest.split_once('}')?.0.split(',').map(count).collect())
}

fn count(entry: &str) -> Option<(&str, u64)> {
    let (host, count) = entry.trim().strip_prefix(['"', '\\'])?.rsplit_once(':')?;
    Some((host.trim_matches(['"', '\\', ' ']), count.trim().parse().ok()?))
}
