//! The arguments of an attribute: `word`, `key = value`, `key(list)`, or a value without a name.
//!
//! Values stay tokens. The compiler checks them in the generated code and points at the attribute.

use proc_macro2::{Delimiter, Ident, TokenStream, TokenTree};
use quote::ToTokens;
use syn::{Attribute, Error, LitStr, Meta, Result};

/// What stands between two commas.
#[derive(Clone)]
pub(crate) enum Argument {
    Word(Ident),
    Value(Ident, TokenStream),
    List(Ident, TokenStream),
    Unnamed(TokenStream),
}

/// The arguments of one attribute that are not taken yet.
pub(crate) struct Arguments {
    /// What an error about the whole attribute points at.
    place: TokenStream,
    left: Vec<Argument>,
    /// The keys that were asked for: an unknown one gets this list.
    known: Vec<&'static str>,
}

impl Argument {
    /// The arguments in a list.
    pub(crate) fn list(tokens: TokenStream) -> Vec<Self> {
        split(tokens).iter().map(|tokens| Self::of(tokens)).collect()
    }

    fn of(tokens: &[TokenTree]) -> Self {
        match tokens {
            [TokenTree::Ident(word)] => Self::Word(word.clone()),
            [TokenTree::Ident(key), TokenTree::Group(list)]
                if list.delimiter() == Delimiter::Parenthesis =>
            {
                Self::List(key.clone(), list.stream())
            }
            [TokenTree::Ident(key), equals, value @ ..]
                if is_punct(equals, '=') && !value.is_empty() =>
            {
                Self::Value(key.clone(), value.iter().cloned().collect())
            }
            _ => Self::Unnamed(tokens.iter().cloned().collect()),
        }
    }

    fn key(&self) -> Option<&Ident> {
        match self {
            Self::Word(key) | Self::Value(key, _) | Self::List(key, _) => Some(key),
            Self::Unnamed(_) => None,
        }
    }

    pub(crate) fn error(&self, message: impl std::fmt::Display) -> Error {
        match self {
            Self::Word(key) | Self::Value(key, _) | Self::List(key, _) => {
                Error::new(key.span(), message)
            }
            Self::Unnamed(tokens) => Error::new_spanned(tokens, message),
        }
    }
}

impl Arguments {
    /// Those of each attribute with this name.
    pub(crate) fn of_each(attributes: &[Attribute], name: &str) -> Result<Vec<Self>> {
        let read = |attribute: &Attribute| {
            let tokens = match &attribute.meta {
                Meta::Path(_) => TokenStream::new(),
                meta => meta.require_list()?.tokens.clone(),
            };
            Ok(Self { left: Argument::list(tokens), ..Self::none(attribute) })
        };
        attributes.iter().filter(|attribute| attribute.path().is_ident(name)).map(read).collect()
    }

    /// Those of all attributes with this name, as if they were one. Without any, errors point at
    /// `owner`.
    pub(crate) fn of_all(attributes: &[Attribute], name: &str, owner: &Ident) -> Result<Self> {
        let joined = Self::of_each(attributes, name)?.into_iter().reduce(|mut all, next| {
            all.left.extend(next.left);
            all
        });
        Ok(joined.unwrap_or_else(|| Self::none(owner)))
    }

    /// No arguments; errors point at `place`.
    pub(crate) fn none(place: &impl ToTokens) -> Self {
        Self { place: place.to_token_stream(), left: Vec::new(), known: Vec::new() }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.left.is_empty()
    }

    /// An error that points at the whole attribute.
    pub(crate) fn error(&self, message: impl std::fmt::Display) -> Error {
        Error::new_spanned(&self.place, message)
    }

    fn take(&mut self, key: &'static str) -> Result<Option<Argument>> {
        self.known.push(key);
        let has_key = |argument: &mut Argument| argument.key().is_some_and(|own| own == key);
        let mut found = self.left.extract_if(.., has_key);
        match (found.next(), found.next()) {
            (_, Some(second)) => Err(second.error(format!("`{key}` is given twice"))),
            (first, None) => Ok(first),
        }
    }

    /// A key without a value.
    pub(crate) fn word(&mut self, key: &'static str) -> Result<Option<Ident>> {
        match self.take(key)? {
            None => Ok(None),
            Some(Argument::Word(word)) => Ok(Some(word)),
            Some(other) => Err(other.error(format!("`{key}` takes no value"))),
        }
    }

    /// One of several words that exclude each other.
    pub(crate) fn one_of(&mut self, keys: &[&'static str]) -> Result<Option<Ident>> {
        let mut found: Option<Ident> = None;
        for key in keys {
            let Some(word) = self.word(key)? else { continue };
            if let Some(first) = found.replace(word.clone()) {
                return Err(Error::new(word.span(), format!("`{word}` contradicts `{first}`")));
            }
        }
        Ok(found)
    }

    /// `key = value`.
    pub(crate) fn value(&mut self, key: &'static str) -> Result<Option<TokenStream>> {
        match self.take(key)? {
            None => Ok(None),
            Some(Argument::Value(_, value)) => Ok(Some(value)),
            Some(other) => Err(other.error(format!("`{key}` needs a value: `{key} = …`"))),
        }
    }

    /// `key = "text"`.
    pub(crate) fn text(&mut self, key: &'static str) -> Result<Option<LitStr>> {
        self.value(key)?.map(syn::parse2).transpose()
    }

    /// `key(a, b = c)`.
    pub(crate) fn list(&mut self, key: &'static str) -> Result<Option<Vec<Argument>>> {
        match self.take(key)? {
            None => Ok(None),
            Some(Argument::List(_, list)) => Ok(Some(Argument::list(list))),
            Some(other) => Err(other.error(format!("`{key}` needs a list: `{key}(…)`"))),
        }
    }

    /// `key = function`, or `key` alone for the function of that name.
    pub(crate) fn function(&mut self, key: &'static str) -> Result<Option<TokenStream>> {
        match self.take(key)? {
            None => Ok(None),
            Some(Argument::Word(name)) => Ok(Some(name.into_token_stream())),
            Some(Argument::Value(_, function)) => Ok(Some(function)),
            Some(other) => Err(other.error(format!("`{key}` needs a function: `{key} = …`"))),
        }
    }

    /// The first value without a name.
    pub(crate) fn unnamed(&mut self) -> Option<TokenStream> {
        match self.left.extract_if(.., |argument| argument.key().is_none()).next()? {
            Argument::Unnamed(tokens) => Some(tokens),
            _ => None,
        }
    }

    /// Refuses what was not taken. Call it before asking for a required key, which may be misspelt.
    pub(crate) fn finish(&self) -> Result<()> {
        let Some(argument) = self.left.first() else { return Ok(()) };
        let what = argument
            .key()
            .map_or("this value has no key".to_owned(), |key| format!("unknown key `{key}`"));
        Err(argument.error(format!("{what}; known here: {}", self.known.join(", "))))
    }
}

/// The items of `[a, b]`, of which there must be at least one.
pub(crate) fn array(tokens: TokenStream) -> Result<Vec<TokenStream>> {
    let items = match &*tokens.clone().into_iter().collect::<Vec<_>>() {
        [TokenTree::Group(group)] if group.delimiter() == Delimiter::Bracket => {
            split(group.stream())
        }
        _ => Vec::new(),
    };
    match items.is_empty() {
        true => Err(Error::new_spanned(tokens, "expected one or more values in brackets")),
        false => Ok(items.into_iter().map(TokenStream::from_iter).collect()),
    }
}

/// Whether the name occurs anywhere in the tokens.
pub(crate) fn mentions(tokens: &TokenStream, name: &Ident) -> bool {
    tokens.clone().into_iter().any(|token| match token {
        TokenTree::Ident(found) => found == *name,
        TokenTree::Group(group) => mentions(&group.stream(), name),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}

pub(crate) fn is_punct(token: &TokenTree, wanted: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == wanted)
}

fn split(tokens: TokenStream) -> Vec<Vec<TokenTree>> {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    let parts = tokens.split(|token| is_punct(token, ','));
    parts.filter(|part| !part.is_empty()).map(<[TokenTree]>::to_vec).collect()
}
