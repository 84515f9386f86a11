//! What messages, requests and answers have in common: each attribute of a variant is a row of the
//! protocol's table, and `kind` finds the row of a value.

use crate::arguments::Arguments;
use crate::variants::{Variant, check_unique, inline_if_plain};
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use syn::{Data, DeriveInput, Error, LitInt, LitStr, Result};

/// The attributes of a type: the functions that it names, and the arguments of its rows.
pub(crate) struct Attributes {
    /// The name of the attribute.
    name: &'static str,
    /// Those on the type itself. On a struct they are its rows as well.
    on_type: Vec<Arguments>,
    is_struct: bool,
}

/// One attribute of a variant. `T` is what only its kind of row has.
pub(crate) struct Row<'a, T> {
    pub(crate) variant: &'a Variant<'a>,
    pub(crate) id: LitStr,
    /// Its place in the table.
    pub(crate) number: u8,
    /// The fields that it is for, as a pattern that may have a guard.
    pub(crate) when: Option<TokenStream>,
    /// Whether it only refers to the row of another variant.
    is_alias: bool,
    /// The number that is written, if one is.
    pinned: Option<LitInt>,
    pub(crate) own: T,
}

impl Attributes {
    pub(crate) fn of(input: &DeriveInput, name: &'static str) -> Result<Self> {
        let is_struct = matches!(input.data, Data::Struct(_));
        Ok(Self { name, on_type: Arguments::of_each(&input.attrs, name)?, is_struct })
    }

    /// The function that the type names under this key.
    pub(crate) fn function(&mut self, key: &'static str) -> Result<Option<TokenStream>> {
        let mut found = None;
        for arguments in &mut self.on_type {
            let Some(function) = arguments.function(key)? else { continue };
            if found.replace(function).is_some() {
                return Err(arguments.error(format!("`{key}` is given twice")));
            }
        }
        Ok(found)
    }

    /// The rows in the order of their declaration. `read` takes the keys of one kind of row, and
    /// calls [`Arguments::finish`].
    pub(crate) fn rows<'a, T: Clone>(
        mut self,
        variants: &'a [Variant<'a>],
        read: impl Fn(&mut Arguments) -> Result<T>,
    ) -> Result<Vec<Row<'a, T>>> {
        self.on_type.retain(|arguments| !arguments.is_empty());
        if !self.is_struct {
            self.on_type.iter().try_for_each(Arguments::finish)?;
        }
        let mut rows = Vec::new();
        for variant in variants {
            let mut attributes = match self.is_struct {
                true => std::mem::take(&mut self.on_type),
                false => Arguments::of_each(variant.attributes, self.name)?,
            };
            if attributes.is_empty() {
                attributes.push(Arguments::none(variant.name));
            }
            let last = attributes.len() - 1;
            for (place, arguments) in attributes.iter_mut().enumerate() {
                let row = Row::read(variant, arguments, &rows, &read)?;
                if row.when.is_none() && place < last {
                    return Err(arguments.error("only the last row of a variant may lack `when`"));
                }
                rows.push(row);
            }
        }
        // The rows of one variant may share a text, as a question and its reply can.
        let mut ids: Vec<&Row<'a, T>> = Vec::new();
        for row in rows.iter().filter(|row| !row.is_alias) {
            let is_same = |other: &&Row<'a, T>| {
                other.variant.name == row.variant.name && other.id.value() == row.id.value()
            };
            if !ids.iter().any(is_same) {
                ids.push(row);
            }
        }
        check_unique(ids.iter().map(|row| &row.id), &format!("{}s", self.name))?;
        number(&mut rows)?;
        Ok(rows)
    }
}

impl<'a, T: Clone> Row<'a, T> {
    fn read(
        variant: &'a Variant<'a>,
        arguments: &mut Arguments,
        earlier: &[Self],
        read: impl Fn(&mut Arguments) -> Result<T>,
    ) -> Result<Self> {
        let when = arguments.value("when")?;
        if let Some(other) = arguments.value("same_as")? {
            arguments.finish()?;
            let other: Ident = syn::parse2(other)?;
            let row = earlier.iter().find(|row| *row.variant.name == other).ok_or_else(|| {
                Error::new(other.span(), format!("no earlier variant is called `{other}`"))
            })?;
            let (id, own) = (row.id.clone(), row.own.clone());
            return Ok(Self { variant, id, number: 0, when, is_alias: true, pinned: None, own });
        }
        let id = variant.id(arguments.text("id")?)?;
        let pinned = arguments.value("row")?.map(syn::parse2).transpose()?;
        Ok(Self { variant, id, number: 0, when, is_alias: false, pinned, own: read(arguments)? })
    }
}

impl<T> Row<'_, T> {
    /// The arm of a `match self` that gives `value` for this row.
    pub(crate) fn arm(&self, value: &TokenStream) -> TokenStream {
        let path = &self.variant.path;
        let pattern = match &self.when {
            Some(when) => quote!(#path #when),
            None => self.variant.pattern_for(value).0,
        };
        quote!(#pattern => #value,)
    }
}

/// Gives each row its number: the one that is written, or else the lowest that is free.
fn number<T>(rows: &mut [Row<'_, T>]) -> Result<()> {
    let count = rows.iter().filter(|row| !row.is_alias).count();
    let mut free: Vec<u8> = (0..=u8::MAX).take(count).collect();
    if free.len() < count {
        return Err(Error::new(rows[free.len()].id.span(), "a table has at most 256 rows"));
    }
    for row in rows.iter_mut() {
        let Some(pinned) = &row.pinned else { continue };
        row.number = pinned.base10_parse()?;
        let place = free.iter().position(|number| *number == row.number).ok_or_else(|| {
            Error::new(pinned.span(), format!("row {pinned} is taken, or not below {count}"))
        })?;
        free.remove(place);
    }
    let others = rows.iter_mut().filter(|row| !row.is_alias && row.pinned.is_none());
    others.zip(free).for_each(|(row, number)| row.number = number);
    // The row that an alias refers to is the first with its id.
    for place in 0..rows.len() {
        let (earlier, [row, ..]) = rows.split_at_mut(place) else { continue };
        let original = earlier.iter().find(|other| other.id.value() == row.id.value());
        if let Some(original) = original.filter(|_| row.is_alias) {
            row.number = original.number;
        }
    }
    Ok(())
}

/// The rows of the table, in its order.
pub(crate) fn table<'a, T>(rows: &'a [Row<'a, T>]) -> Vec<&'a Row<'a, T>> {
    let mut table: Vec<_> = rows.iter().filter(|row| !row.is_alias).collect();
    table.sort_by_key(|row| row.number);
    table
}

/// The method `kind`.
pub(crate) fn kind<T>(variants: &[Variant<'_>], rows: &[Row<'_, T>]) -> TokenStream {
    let inline = inline_if_plain(variants);
    let arms = rows.iter().map(|row @ Row { number, .. }| row.arm(&quote!(#number)));
    quote! {
        #inline
        fn kind(&self) -> u8 {
            match self { #(#arms)* }
        }
    }
}
