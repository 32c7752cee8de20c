"""From helm's words to a reason of ours."""
