from sluiceway.config.document import Node, Position
from sluiceway.config.variables import Budget, Reference, Substitution, parse_template
from tests.strategies import booleans, for_all, integers, one_of, text_of, tuples_of

TEXTS = text_of("${}ab_- \n", 12)
NAMES = one_of("a", "b", "a-b_1")


def write_template(pieces):
    return "".join(
        f"${{{piece.name}}}" if isinstance(piece, Reference) else piece.replace("${", "$${") for piece in pieces
    )


def substitute(text, value):
    position = Position(1, 1)
    substitution = Substitution({"a": Node(value, position, source=str(value))}, Budget())
    result = substitution.apply(Node(text, position, source=text))
    assert substitution.problems == {}
    return result.data


@for_all(TEXTS, examples=50)
def test_any_text_is_refused_or_parsed_without_loss(text):
    try:
        pieces = parse_template(text)
    except ValueError:
        assert "${" in text.replace("$${", "")
    else:
        assert write_template(pieces) == text


@for_all(TEXTS, examples=50)
def test_escaped_text_arrives_as_it_is(text):
    assert substitute(write_template([text]), "unused") == text


@for_all(tuples_of(NAMES, 4), text_of("ab {}", 3), examples=50)
def test_every_reference_is_found_in_order(names, separator):
    pieces = parse_template(separator.join(f"${{{name}}}" for name in names))
    assert [piece.name for piece in pieces if isinstance(piece, Reference)] == list(names)


@for_all(one_of(TEXTS, integers(-(2**70), 2**70), booleans), examples=50)
def test_value_is_never_expanded_again_and_alone_keeps_its_type(value):
    assert repr(substitute("${a}", value)) == repr(value)
    assert substitute("<${a}${a}>", value) == f"<{value}{value}>"
