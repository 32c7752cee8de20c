encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
