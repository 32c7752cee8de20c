encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
config:
  shop:password:
    secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
