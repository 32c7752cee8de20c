"""What an approval of a root module covers."""
