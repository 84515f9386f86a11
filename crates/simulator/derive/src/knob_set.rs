//! `#[derive(KnobSet)]`: the list of a struct's knobs, and the function that reads the struct from
//! their values.

use crate::arguments::{Argument, Arguments, array, mentions};
use crate::knob::{Knob, assertion};
use crate::variants::{check_unique, forward};
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use syn::ext::IdentExt;
use syn::{Data, DataStruct, DeriveInput, Error, Fields, Result, Type};

/// A field of the struct.
struct Field<'a> {
    name: &'a Ident,
    source: Source<'a>,
}

/// Where the value of a field comes from.
enum Source<'a> {
    Knob(Box<Knob<'a>>),
    /// A struct with knobs of its own.
    Flatten(&'a Type),
    /// An expression, which uses these knobs and any others.
    Computed(Vec<Knob<'a>>, TokenStream),
}

pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let Data::Struct(DataStruct { fields: Fields::Named(fields), .. }) = &input.data else {
        return Err(Error::new(input.ident.span(), "knobs are the named fields of a struct"));
    };
    let fields: Vec<Field<'_>> = fields.named.iter().map(Field::read).collect::<Result<_>>()?;
    let knobs = || fields.iter().flat_map(Field::knobs);
    check_unique(knobs().map(|knob| &knob.id), "knobs")?;
    let mut assertions: TokenStream = knobs().map(Knob::check).collect::<Result<_>>()?;
    let mut arguments = Arguments::of_all(&input.attrs, "knobs", &input.ident)?;
    let check = arguments.function("check")?;
    let mut first = |key| listed(arguments.list(key)?, key, &mut assertions);
    let (order, random, extreme) = (first("order")?, first("random")?, first("extreme")?);
    arguments.finish()?;
    let (name, support) = (&input.ident, quote!(::faultline_kernel::derive_support));
    let (in_fields, count) = declarations(&fields);
    let (declared, reorder) = match order.is_empty() {
        true => (quote!(IN_FIELDS), None),
        false => (
            quote!(&#support::reorder::<{ #count }>(IN_FIELDS, &[#(#order),*])),
            Some(quote! {
                let __places = const { #support::places::<{ #count }>(IN_FIELDS, Self::DECLARED) };
                let __values = __places.map(|place| __values[place]);
            }),
        ),
    };
    let result = quote!(::core::result::Result);
    let check = check.map(|check| {
        let call = forward(&check, &quote!(fn(&Self) -> #result<(), &'static str>), &quote!(&__it));
        quote!((#call)?;)
    });
    let read = read(&fields)?;
    Ok(quote! {
        const _: () = {
            const IN_FIELDS: &[#support::KnobDeclaration] = #in_fields;
            #[automatically_derived]
            #[allow(unused_variables)]
            impl ::faultline_kernel::KnobSet for #name {
                const DECLARED: &'static [#support::KnobDeclaration] = #declared;
                const RANDOM_FIRST: &'static [#support::KnobValues] = &[#(#random),*];
                const EXTREME_FIRST: &'static [#support::KnobValues] = &[#(#extreme),*];
                fn read(__values: &[u64]) -> #result<Self, &'static str> {
                    #reorder
                    let __it = { #read };
                    #check
                    #result::Ok(__it)
                }
            }
            #assertions
        };
    })
}

impl<'a> Field<'a> {
    fn read(field: &'a syn::Field) -> Result<Self> {
        let name = field.ident.as_ref().expect("the fields are named");
        let mut attributes = Arguments::of_each(&field.attrs, "knob")?;
        let mut computed = field.attrs.iter().filter(|it| it.path().is_ident("computed"));
        let error = |message| Err(Error::new(name.span(), message));
        let source = match (&mut *attributes, computed.next(), computed.next()) {
            (_, _, Some(_)) => return error("`computed` is given twice"),
            (attributes, Some(computed), _) => {
                let knobs = attributes.iter_mut().map(|it| Knob::read(it, name, None));
                let expression = computed.meta.require_list()?.tokens.clone();
                Source::Computed(knobs.collect::<Result<_>>()?, expression)
            }
            ([arguments], ..) => match arguments.word("flatten")? {
                Some(_) => arguments.finish().map(|()| Source::Flatten(&field.ty))?,
                None => Source::Knob(Box::new(Knob::read(arguments, name, Some(&field.ty))?)),
            },
            ([], ..) => return error("a field needs `#[knob(…)]` or `#[computed(…)]`"),
            _ => return error("a field with several knobs needs `#[computed(…)]`"),
        };
        Ok(Self { name, source })
    }

    /// The knobs that are declared on it.
    fn knobs(&self) -> &[Knob<'a>] {
        match &self.source {
            Source::Knob(knob) => std::slice::from_ref(knob),
            Source::Flatten(_) => &[],
            Source::Computed(knobs, _) => knobs,
        }
    }

    /// How many knobs it has, as a constant expression.
    fn count(&self) -> TokenStream {
        let own = self.knobs().len();
        match self.source {
            Source::Flatten(inner) => {
                quote!(<#inner as ::faultline_kernel::KnobSet>::DECLARED.len())
            }
            Source::Knob(_) | Source::Computed(..) => quote!(#own),
        }
    }
}

/// The declarations of all knobs in the order of the fields, and their number.
fn declarations(fields: &[Field<'_>]) -> (TokenStream, TokenStream) {
    let counts = fields.iter().map(Field::count);
    let count = quote!(0 #(+ #counts)*);
    let own = |field: &Field<'_>| field.knobs().iter().map(Knob::declaration).collect::<Vec<_>>();
    if !fields.iter().any(|field| matches!(field.source, Source::Flatten(_))) {
        let all = fields.iter().flat_map(own);
        return (quote!(&[#(#all),*]), count);
    }
    let parts = fields.iter().map(|field| match (&field.source, own(field)) {
        (Source::Flatten(inner), _) => quote!(<#inner as ::faultline_kernel::KnobSet>::DECLARED),
        (_, own) => quote!(&[#(#own),*]),
    });
    (quote!(&::faultline_kernel::derive_support::concat::<{ #count }>(&[#(#parts),*])), count)
}

/// The statements that make the struct from `__values`, which are in the order of the fields.
fn read(fields: &[Field<'_>]) -> Result<TokenStream> {
    let expressions = fields.iter().filter_map(|field| match &field.source {
        Source::Computed(_, expression) => Some(expression.clone()),
        Source::Knob(_) | Source::Flatten(_) => None,
    });
    let expressions: TokenStream = expressions.collect();
    let (mut variables, mut values) = (TokenStream::new(), TokenStream::new());
    // The place of the next value: so many knobs of the struct itself, and those of inner ones.
    let (mut own, mut inner_counts) = (0_usize, TokenStream::new());
    for field @ Field { name, source } in fields {
        let place = |own| match inner_counts.is_empty() {
            true => quote!(#own),
            false => quote!(const { #own #inner_counts }),
        };
        for (knob, at) in field.knobs().iter().zip((own..).map(place)) {
            let variable = knob.variable();
            if mentions(&expressions, &variable) {
                let value = knob.variable_value(&quote!(__values[#at]));
                variables.extend(quote!(let #variable = #value;));
            } else if knob.is_computed() {
                let message = format!("no `computed` uses the knob `{variable}`");
                return Err(Error::new(variable.span(), message));
            }
        }
        let at = place(own);
        let value = match source {
            Source::Knob(knob) => knob.field_value(&quote!(__values[#at])),
            Source::Computed(_, expression) => expression.clone(),
            Source::Flatten(inner) => {
                let count = field.count();
                inner_counts.extend(quote!(+ #count));
                quote!(<#inner as ::faultline_kernel::KnobSet>::read(&__values[#at..])?)
            }
        };
        values.extend(quote!(#name: #value,));
        own += field.knobs().len();
    }
    Ok(quote!(#variables Self { #values }))
}

/// The items of `order(…)`, `random(…)` or `extreme(…)`, each as a knob's id with the values that
/// are written there. Only the compiler knows the knobs of inner structs, so it checks the ids.
fn listed(
    list: Option<Vec<Argument>>,
    key: &str,
    assertions: &mut TokenStream,
) -> Result<Vec<TokenStream>> {
    let (mut items, mut seen) = (Vec::new(), Vec::new());
    for argument in list.into_iter().flatten() {
        let (name, values) = match argument {
            Argument::Word(name) => (name, Vec::new()),
            Argument::Value(name, values) if key != "order" => (name, array(values)?),
            other => return Err(other.error("expected the id of a knob")),
        };
        let id = name.unraw().to_string();
        if seen.contains(&id) {
            return Err(Error::new(name.span(), format!("`{id}` is listed twice")));
        }

        let exists = quote!(::faultline_kernel::derive_support::find(IN_FIELDS, #id).is_some());
        assertions.extend(assertion(name.span(), &exists, &format!("no knob is called `{id}`")));
        items.push(quote!((#id, &[#((#values) as u64),*])));
        seen.push(id);
    }
    Ok(items)
}
