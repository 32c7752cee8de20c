encryptionsalt: v1:sl838F+hDIg=:v1:+mTONPZ+jExLBB/0:uhNvgeDZjNaP1qDh8IQ1ctzWjWuVLQ==
