//! Decides which numbers of a log are its servers.
//!
//! Terms, indexes and lengths are small numbers too. So one pattern says which servers there are,
//! and a line with any other pattern can only belong to one of those.

use super::mentions::{Mention, Pattern, mentions};

/// How many patterns are compared, and how many numbers of each.
const PATTERNS_MAX: usize = 200;
const NUMBERS_MAX: usize = 300;
/// The servers of a small cluster have numbers below this.
const SMALL: u64 = 10;
/// Something is rare if it is less than one in so many.
const RARE: usize = 20;

/// How each pattern is used in a log.
#[derive(Default)]
pub(super) struct Survey {
    /// In the order of their first use.
    uses: Vec<Use>,
    lines: usize,
}

/// The servers of a log, and the patterns that refer to them.
pub(super) struct Numbering {
    /// Each with whether it is the first mention of its line.
    patterns: Vec<(Pattern, bool)>,
    servers: Vec<u64>,
    name_prefix: String,
    /// The first use of the main pattern, if its word is unknown.
    pub(super) guess: Option<String>,
    /// How many lines name a node.
    pub(super) lines: usize,
}

/// The uses of one pattern, either as the first mention of a line or as a later one.
struct Use {
    pattern: Pattern,
    is_first: bool,
    example: String,
    name_prefix: Option<String>,
    /// In ascending order.
    numbers: Vec<Number>,
    lines: usize,
    /// In how many lines a word for a server follows directly.
    lines_before_server: usize,
    previous: u64,
    /// Whether a lower number has followed a higher one.
    goes_back: bool,
}

struct Number {
    value: u64,
    count: usize,
    first_line: usize,
    last_line: usize,
}

impl Survey {
    pub(super) fn add(&mut self, text: &str) {
        self.lines += 1;
        let found = mentions(text);
        for (index, mention) in found.iter().enumerate() {
            if found[..index].iter().any(|earlier| earlier.pattern == mention.pattern)
                && mention.pattern != Pattern::Bracketed
            {
                continue;
            }
            let is_same =
                |it: &Use| it.is_first == mention.is_first && it.pattern == mention.pattern;
            let position = self.uses.iter().position(is_same).unwrap_or(self.uses.len());
            let has_space = position < PATTERNS_MAX || has_known_word(&mention.pattern);
            if position == self.uses.len() && has_space {
                self.uses.push(Use::new(mention));
            }
            if let Some(used) = self.uses.get_mut(position) {
                used.add(mention.number(), self.lines);
                let is_server = |it: &Mention<'_>| it.is_adjacent && has_known_word(&it.pattern);
                used.lines_before_server +=
                    usize::from(found.get(index + 1).is_some_and(is_server));
            }
        }
    }

    pub(super) fn numbering(&self) -> Numbering {
        let main = self.best(|_| true);
        let mut servers = main.map(Use::servers).unwrap_or_default();
        // A server that is called by its role may never be called anything else.
        let partner = self.best(|it| match main.map(|main| &main.pattern) {
            Some(Pattern::Role) => it.is_first && matches!(it.pattern, Pattern::Server(_)),
            _ => it.is_first && it.pattern == Pattern::Role,
        });
        if let Some(partner) = partner
            && partner.numbers.iter().all(|number| number.value < SMALL)
        {
            servers.extend(partner.servers());
            servers.sort_unstable();
            servers.dedup();
        }
        let is_main = |it: &Use| main.is_some_and(|main| std::ptr::eq(main, it));
        let accepted = || self.uses.iter().filter(|it| is_main(it) || it.refers_to(&servers));
        let mut prefixes = accepted().filter(|it| it.is_first || is_main(it));
        let is_guess = |it: &&Use| matches!(it.pattern, Pattern::Unknown(_) | Pattern::Labelled);
        Numbering {
            patterns: accepted().map(|it| (it.pattern.clone(), it.is_first)).collect(),
            name_prefix: prefixes.find_map(|it| it.name_prefix.clone()).unwrap_or("S".to_owned()),
            guess: main.filter(is_guess).map(|it| it.example.clone()),
            lines: accepted().filter(|it| it.is_first || is_main(it)).map(|it| it.lines).sum(),
            servers,
        }
    }

    /// The most likely of the wanted patterns. Of equally likely ones it is the earliest.
    fn best(&self, is_wanted: impl Fn(&Use) -> bool) -> Option<&Use> {
        let scored = self.uses.iter().rev().map(|it| (it.score(self.lines), it));
        let likely = scored.filter(|(score, it)| *score > 0 && is_wanted(it));
        likely.max_by_key(|(score, _)| *score).map(|(_, it)| it)
    }
}

impl Numbering {
    /// The name of the node that has written a line, and its number if it is a server of the only
    /// cluster.
    pub(super) fn node(&self, text: &str) -> Option<(String, Option<u64>)> {
        let is_accepted = |mention: &Mention<'_>| {
            let mut patterns = self.patterns.iter();
            patterns
                .any(|(pattern, first)| *first == mention.is_first && *pattern == mention.pattern)
        };
        let mention = mentions(text).into_iter().find(is_accepted)?;
        let (prefix, digits, number) = (&self.name_prefix, mention.digits, mention.number());
        Some(match (&mention.pattern, mention.group) {
            (Pattern::Client(word), _) if word == "c" => (format!("C{digits}"), None),
            (Pattern::Client(word), _) => (format!("{word} {digits}"), None),
            _ if !self.servers.contains(&number) => return None,
            (_, Some(group)) => (format!("G{group} {prefix}{digits}"), None),
            (_, None) => (format!("{prefix}{digits}"), Some(number)),
        })
    }
}

impl Use {
    fn new(mention: &Mention<'_>) -> Self {
        Self {
            pattern: mention.pattern.clone(),
            is_first: mention.is_first,
            example: [mention.prefix, mention.digits].concat(),
            name_prefix: mention.name_prefix(),
            numbers: Vec::new(),
            lines: 0,
            lines_before_server: 0,
            previous: 0,
            goes_back: false,
        }
    }

    fn add(&mut self, value: u64, line: usize) {
        self.lines += 1;
        self.goes_back |= value < self.previous;
        self.previous = value;
        match self.numbers.binary_search_by_key(&value, |number| number.value) {
            Ok(index) => {
                self.numbers[index].count += 1;
                self.numbers[index].last_line = line;
            }
            Err(index) if self.numbers.len() < NUMBERS_MAX => {
                let number = Number { value, count: 1, first_line: line, last_line: line };
                self.numbers.insert(index, number);
            }
            Err(_) => {}
        }
    }

    /// Its numbers, without those that lie far from the others and are rare or have no word.
    fn servers(&self) -> Vec<u64> {
        let count_max = self.numbers.iter().map(|number| number.count).max().unwrap_or(0);
        let (has_word, mut servers) = (has_known_word(&self.pattern), Vec::<u64>::new());
        for &Number { value, count, .. } in &self.numbers {
            let is_next = servers.last().map_or(value <= 1, |last| value - last == 1);
            let is_frequent = count * RARE >= count_max && (count > 1 || count_max <= 2);
            let is_server = match value < SMALL {
                true => is_frequent || has_word || self.pattern == Pattern::Bracketed,
                false => is_frequent && (has_word || servers.is_empty()),
            };
            servers.extend((is_next || is_server).then_some(value));
        }
        servers
    }

    /// In how many lines it has one of these numbers.
    fn lines_with(&self, values: &[u64]) -> usize {
        self.numbers.iter().filter(|it| values.contains(&it.value)).map(|it| it.count).sum()
    }

    /// Whether it has many numbers that come and go, as terms and indexes do. Servers stay.
    fn is_counter(&self, servers: &[u64]) -> bool {
        let numbers = || self.numbers.iter().filter(|it| servers.contains(&it.value));
        let first = numbers().map(|it| it.first_line).min().unwrap_or(0);
        let last = numbers().map(|it| it.last_line).max().unwrap_or(0);
        let lasting = numbers().filter(|it| 4 * (it.last_line - it.first_line) >= last - first);
        servers.len() as u64 >= SMALL && 2 * lasting.count() < servers.len()
    }

    /// How much speaks for it as the pattern that names the servers; 0 if it cannot be that.
    fn score(&self, all_lines: usize) -> usize {
        let servers = self.servers();
        let lines = self.lines_with(&servers);
        let is_before_server = (self.lines - self.lines_before_server) * RARE < self.lines;
        let is_value = 2 * lines < self.lines || self.is_counter(&servers);
        let weight = match (&self.pattern, self.is_first) {
            (Pattern::Client(_), _) => 0,
            (Pattern::Server(word), _) if word == "id" && is_value => 0,
            (Pattern::Server(_), true) => 48,
            (Pattern::Server(_), false) => 15,
            _ if is_value => 0,
            (Pattern::Role, true) => 48,
            (Pattern::Role, false) => 15,
            _ if is_before_server => 0,
            (Pattern::Unknown(_), _) => {
                let is_usual = 3 * lines >= all_lines && (self.lines - lines) * RARE < self.lines;
                let is_cluster = self.goes_back && servers.first().is_some_and(|first| *first <= 1);
                if is_usual && is_cluster { 4 } else { 0 }
            }
            (Pattern::Labelled, _) => 2,
            // The first of two numbers is a term if it only ever rises.
            (_, true) if !self.goes_back && self.lines > servers.len() && servers.len() > 1 => 12,
            (Pattern::Bracketed, true) => 48,
            (_, true) => 16,
            (_, false) => 14,
        };
        // A number that never changes says little, however often it is printed.
        lines * weight * if servers.len() > 1 { RARE } else { 1 }
    }

    /// Whether its lines belong to the servers that another pattern has named, or to clients.
    fn refers_to(&self, servers: &[u64]) -> bool {
        let is_within = (self.lines - self.lines_with(servers)) * RARE < self.lines;
        match self.pattern {
            Pattern::Client(_) => true,
            Pattern::Server(_) | Pattern::Role => is_within,
            Pattern::Bracketed | Pattern::Bare { .. } => {
                let is_same = self.numbers.iter().map(|it| it.value).eq(servers.iter().copied());
                is_same && servers.len() > 1 && self.lines_before_server * 2 <= self.lines
            }
            Pattern::Labelled | Pattern::Unknown(_) => false,
        }
    }
}

fn has_known_word(pattern: &Pattern) -> bool {
    matches!(pattern, Pattern::Server(_) | Pattern::Role)
}
