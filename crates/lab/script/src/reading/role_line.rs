//! Reads a first line with roles, such as `chain servers A B C, master M`, in a protocol that
//! declares no `groups`. A role is a class of its nodes, or another name for one.

use super::cast::Cast;
use super::first_line;
use super::lines::SourceLine;
use super::words::{Gap, Word, Words};
use super::{ranges, role_words};
use crate::base::lab::Lab;
use crate::base::limits::NODES_MAX;
use crate::base::phrasebook::Role;
use crate::base::report::Remark;
use crate::base::wording::{is_name_or_plural, is_same_name, quoted};
use faultline_kernel::{NodeId, Unit};

/// The nodes of one role: their names, or their number.
struct Group {
    /// The index of the role.
    role: usize,
    words: Vec<Word>,
}

impl Group {
    fn number(&self) -> Option<usize> {
        let [only] = &self.words[..] else { return None };
        only.number().map(|number| number.min(NODES_MAX as u64 + 1) as usize)
    }

    fn count(&self) -> usize {
        self.number().unwrap_or(self.words.len())
    }
}

/// `None` if the line has no roles of its protocol, or also others.
pub(super) fn read<'a>(
    lab: &'a dyn Lab,
    first: &SourceLine,
    others: &[SourceLine],
) -> Option<Result<Cast<'a>, Remark>> {
    let all = first_line::split(first).ok()?;
    let mut words = Words(&all);
    let mut cast = first_line::read_protocol(lab, first, others.first(), &mut words).ok()?;
    words.take("with");
    let roles = roles(&cast);
    let groups = read_groups(&roles, words).filter(|_| cast.vocabulary.groups.is_empty())?;
    let at_first = |text| Remark::error(first.number, text);
    let cast_nodes = || {
        set_sizes(&mut cast, &roles, &groups).map_err(at_first)?;
        let mut last_setting = first.number;
        for line in others {
            let knob = first_line::read_setting(&mut cast, line);
            if knob.map_err(|text| Remark::error(line.number, text))?.is_some() {
                last_setting = line.number;
            }
        }
        let at_setting = |text| Remark::error(last_setting, text);
        lab.members(cast.about().id, &cast.values).map_err(at_setting)?;
        let classes = classes(&cast).ok_or_else(|| at_first(first_line::too_many_nodes()))?;
        let mut wanted = wanted_sizes(&roles, &groups).into_iter();
        if let Some((class, _)) = wanted.find(|(class, count)| size(&classes, class) != *count) {
            let text = format!("the first line already decides the number of {}", plural(class));
            return Err(at_setting(text));
        }
        name_nodes(&mut cast, &roles, &groups, &classes).map_err(at_first)?;
        cast.has_roles = true;
        Ok(cast)
    };
    Some(cast_nodes())
}

/// The class of each node with the present settings; `None` if no run can start with them.
pub(super) fn classes(cast: &Cast<'_>) -> Option<Vec<&'static str>> {
    cast.lab.members(cast.about().id, &cast.values).ok().filter(|it| *it <= NODES_MAX)?;
    let run = cast.lab.start(&cast.bare_scenario()).ok()?;
    Some(run.head().members().iter().map(|member| member.class).collect())
}

/// The roles of the phrasebook, and then each class of the usual nodes under its own name.
pub(crate) fn roles(cast: &Cast<'_>) -> Vec<Role> {
    let mut roles = cast.vocabulary.phrasebook.roles.to_vec();
    for class in classes(cast).unwrap_or_default() {
        if !roles.iter().any(|role| role.names.split('|').any(|it| is_same_name(it, class))) {
            roles.push(Role { names: class, class, is_single: false, defaults: &[] });
        }
    }
    roles
}

/// Every name of a role that the first line takes.
pub(super) fn names(cast: &Cast<'_>) -> Vec<&'static str> {
    match cast.vocabulary.groups {
        [] => roles(cast).iter().flat_map(|role| role.names.split('|')).collect(),
        groups => groups.to_vec(),
    }
}

/// Reads the name of a role, and returns its index.
pub(super) fn take_role(roles: &[Role], words: &mut Words<'_>) -> Option<usize> {
    words.0.first()?.unquoted()?;
    words.take_name(|written| {
        let find = |is_it: fn(&str, &str) -> bool| {
            roles.iter().position(|role| role.names.split('|').any(|name| is_it(written, name)))
        };
        // Spaces make no difference in a name, but `server S` is not `servers`.
        let ends_in_node = written.ends_with(" S") || written.ends_with(" s");
        find(is_same_name).or_else(|| find(is_name_or_plural)).filter(|_| !ends_in_node)
    })
}

fn read_groups(roles: &[Role], words: Words<'_>) -> Option<Vec<Group>> {
    let (mut groups, mut without_role) = (Vec::<Group>::new(), Vec::new());
    for part in words.0.chunk_by(|_, next| next.gap < Gap::And) {
        let mut rest = Words(&part[1..]);
        if part[0].number().is_some()
            && let Some(role) = take_role(roles, &mut rest).filter(|_| rest.is_empty())
        {
            groups.push(Group { role, words: vec![part[0].clone()] });
            continue;
        }
        rest = Words(part);
        while let Some(word) = rest.0.first() {
            let (is_first, mut after) = (rest.0.len() == part.len(), rest);
            let has_names = groups.last().is_none_or(|group| !group.words.is_empty());
            let stands_out = is_first || has_names && word.text.starts_with(char::is_lowercase);
            match take_role(roles, &mut after).filter(|_| stands_out && !after.is_empty()) {
                Some(role) => {
                    groups.push(Group { role, words: Vec::new() });
                    rest = after;
                }
                None if is_first && role_words::heads(word, &part[1..]) => return None,
                None => {
                    let names = groups.last_mut().map_or(&mut without_role, |it| &mut it.words);
                    names.extend(rest.next().cloned());
                }
            }
        }
    }
    groups.first()?;
    if !without_role.is_empty() {
        let is_free = |role: &usize| groups.iter().all(|group| group.role != *role);
        let free = Vec::from_iter((0..roles.len()).filter(is_free));
        let is_one = ranges::expanded(&without_role).len() == 1;
        let fitting = free.iter().find(|role| roles[**role].is_single == is_one).or(free.first());
        groups.push(Group { role: *fitting?, words: without_role });
    }
    groups.iter_mut().for_each(|group| group.words = ranges::expanded(&group.words));
    groups.sort_by_key(|group| group.role);
    Some(groups)
}

fn size(classes: &[&str], class: &str) -> usize {
    classes.iter().filter(|known| **known == class).count()
}

fn plural(class: &str) -> String {
    class.replace('-', " ") + if class.ends_with('s') { "es" } else { "s" }
}

/// The classes that the line names, each with the number of its nodes.
fn wanted_sizes(roles: &[Role], groups: &[Group]) -> Vec<(&'static str, usize)> {
    let mut sizes = Vec::<(&str, usize)>::new();
    for group in groups {
        match sizes.iter_mut().find(|(class, _)| *class == roles[group.role].class) {
            Some((_, count)) => *count += group.count(),
            None => sizes.push((roles[group.role].class, group.count())),
        }
    }
    sizes
}

/// Sets the defaults of the roles, and the knobs with which each class has the wanted size.
fn set_sizes(cast: &mut Cast<'_>, roles: &[Role], groups: &[Group]) -> Result<(), String> {
    for group in groups {
        let Role { names, is_single, defaults, .. } = roles[group.role];
        let count: usize = groups.iter().filter(|it| it.role == group.role).map(Group::count).sum();
        if is_single && count != 1 {
            let (id, name) = (cast.about().id, names.split('|').next().unwrap_or(names));
            return Err(format!("{id} has one {name}, not {count}"));
        }
        defaults.iter().try_for_each(|(knob, value)| first_line::set(cast, knob, *value))?;
    }
    let sizes = wanted_sizes(roles, groups);
    if sizes.iter().map(|(_, count)| count).sum::<usize>() > NODES_MAX {
        return Err(first_line::too_many_nodes());
    }
    for (index, (class, count)) in sizes.iter().enumerate() {
        if !resize(cast, &sizes[..=index]) {
            let (id, usual) = (cast.about().id, size(&classes(cast).unwrap_or_default(), class));
            let nodes = plural(class);
            return Err(format!("the number of {nodes} in {id} cannot be {count}; try {usual}"));
        }
    }
    Ok(())
}

/// Finds a knob with which the last of these classes gets its size, and the others keep theirs.
fn resize(cast: &mut Cast<'_>, sizes: &[(&str, usize)]) -> bool {
    let fits = |classes: &[&str]| sizes.iter().all(|(class, count)| size(classes, class) == *count);
    let (Some(before), Some((class, count))) = (classes(cast), sizes.last()) else { return false };
    if fits(&before) {
        return true;
    }
    let members = before.len() + count - size(&before, class);
    for (index, knob) in cast.facts.knobs.iter().enumerate() {
        let usual = cast.values[index];
        let max = if knob.unit == Unit::Millis { 0 } else { knob.max.min(NODES_MAX as u64) };
        for value in knob.min..=max {
            cast.values[index] = value;
            if cast.lab.members(cast.about().id, &cast.values) == Ok(members)
                && classes(cast).is_some_and(|classes| fits(&classes))
            {
                return true;
            }
        }
        cast.values[index] = usual;
    }
    false
}

fn name_nodes(
    cast: &mut Cast<'_>,
    roles: &[Role],
    groups: &[Group],
    classes: &[&'static str],
) -> Result<(), String> {
    let all = (0..).map(NodeId).take(classes.len());
    cast.names = all.clone().map(|node| node.to_string()).collect();
    let of_class = |class| all.clone().filter(move |node| classes[node.index()] == class);
    for (index, group) in groups.iter().enumerate().filter(|(_, it)| it.number().is_none()) {
        let class = roles[group.role].class;
        let before = groups[..index].iter().filter(|it| roles[it.role].class == class);
        let nodes = of_class(class).skip(before.map(Group::count).sum());
        for (node, word) in nodes.zip(&group.words) {
            if first_line::is_punctuation(word) {
                return Err(format!("{} is no name", quoted(&word.text)));
            }
            first_line::check_name(cast, &word.text)?;
            cast.names[node.index()].clone_from(&word.text);
        }
    }
    // `the tail` or `the server` of NTP is only a part of its class, and is not named like this.
    for role in roles {
        let nodes = Vec::from_iter(of_class(role.class));
        if (1..classes.len()).contains(&nodes.len()) && (!role.is_single || nodes.len() == 1) {
            cast.classes.push((*role, nodes));
        }
    }
    first_line::check_distinct(cast)
}
